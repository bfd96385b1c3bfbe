<script setup lang="ts">
import { computed } from 'vue'
import { RouterLink } from 'vue-router'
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

const { filters, withChanges } = useFilters('group')
const variables = computed(() => ({ groupId: props.group.id, after: filters.value.after || null }))
const { data, error, isCurrent, refresh } = usePolledQuery({ query: GroupMembersQuery, variables }, EVERY_MS)
const page = computed(() => (isCurrent.value ? data.value?.customerGroupMembers : undefined))
</script>

<template>
  <section class="mt-8">
    <SectionHead :title="$t('consoleCustomerGroups.membersOf', { name: group.name })" :count="group.memberCount" />
    <FaultNotice v-if="error" :fault="error" @retry="refresh" />
    <LoadingLines v-else-if="!page" :count="3" />
    <template v-else>
      <ul class="text-sm md:columns-2">
        <li v-for="{ node } in page.edges" :key="node.accountId" class="py-1.5 wrap-anywhere">
          <RouterLink
            v-if="node.email"
            :to="{ name: 'console-customer', params: { id: node.accountId } }"
            class="text-primary hover:underline"
          >
            {{ node.email }}
          </RouterLink>
          <span v-else class="text-muted">{{ $t('consoleCustomerGroups.closed') }}</span>
        </li>
      </ul>
      <PageTurner
        :after="filters.after"
        :next="page.pageInfo.hasNextPage ? page.pageInfo.endCursor : null"
        :page-at="(after) => withChanges({ after })"
      />
    </template>
  </section>
</template>
