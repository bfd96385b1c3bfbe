<script setup lang="ts">
import { RouterLink } from 'vue-router'
import SectionHead from '../parts/layout/SectionHead.vue'
import ListPage from '../parts/lists/ListPage.vue'
import { useFilters } from '../parts/lists/useFilters'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { useList } from '../parts/lists/useList'
import { GroupMembersQuery } from './documents'
import type { CustomerGroup } from './useCustomerGroups'

const props = defineProps<{ group: CustomerGroup }>()
const EVERY_MS = 30_000

const { paging } = useFilters('group')
const variables = () => ({ groupId: props.group.id, after: paging.after })
const list = useList(
  usePolledQuery({ query: GroupMembersQuery, variables }, EVERY_MS),
  (data) => data.customerGroupMembers,
)
</script>

<template>
  <section class="mt-8">
    <SectionHead :title="$t('consoleCustomerGroups.membersOf', { name: group.name })" :count="group.memberCount" />
    <ListPage :list="list" :paging="paging" clear-on-load>
      <ul class="text-sm md:columns-2">
        <li v-for="member in list.rows" :key="member.accountId" class="py-1.5 wrap-anywhere">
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
    </ListPage>
  </section>
</template>
