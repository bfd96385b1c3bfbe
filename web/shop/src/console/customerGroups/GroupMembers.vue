<script setup lang="ts">
import { computed } from 'vue'
import { RouterLink } from 'vue-router'
import { usePagedList } from '@/graphql/usePagedList'
import FaultNotice from '@/ui/FaultNotice.vue'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import PageTurner from '../parts/lists/PageTurner.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import { useFilters } from '../parts/lists/useFilters'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { GroupMembersQuery } from './documents'
import type { CustomerGroup } from './useCustomerGroups'

const props = defineProps<{ group: CustomerGroup }>()
const EVERY_MS = 30_000

const { paging } = useFilters('group')
const variables = computed(() => ({ groupId: props.group.id, after: paging.after }))
const { data, error, isCurrent, refresh } = usePolledQuery({ query: GroupMembersQuery, variables }, EVERY_MS)
const page = computed(() => (isCurrent.value ? data.value?.customerGroupMembers : undefined))
const { nodes: members, next } = usePagedList(() => page.value)
</script>

<template>
  <section class="mt-8">
    <SectionHead :title="$t('consoleCustomerGroups.membersOf', { name: group.name })" :count="group.memberCount" />
    <FaultNotice v-if="error" :fault="error" @retry="refresh" />
    <LoadingLines v-else-if="!page" :count="3" />
    <template v-else>
      <ul class="text-sm md:columns-2">
        <li v-for="member in members" :key="member.accountId" class="py-1.5 wrap-anywhere">
          <RouterLink
            v-if="member.email"
            :to="{ name: 'console-customer', params: { id: member.accountId } }"
            class="text-primary hover:underline"
          >
            {{ member.email }}
          </RouterLink>
          <span v-else class="text-muted">{{ $t('consoleCustomerGroups.closed') }}</span>
        </li>
      </ul>
      <PageTurner :paging="paging" :next="next" />
    </template>
  </section>
</template>
