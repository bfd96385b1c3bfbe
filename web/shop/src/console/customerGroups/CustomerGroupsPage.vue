<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import { useSession } from '@/account/useSession'
import { useAction } from '@/graphql/useAction'
import { useFormat } from '@/ui/useFormat'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import IconButton from '../parts/lists/IconButton.vue'
import ListPage from '../parts/lists/ListPage.vue'
import { useFilters } from '../parts/lists/useFilters'
import { DeleteCustomerGroupMutation } from './documents'
import GroupDialog from './GroupDialog.vue'
import GroupMembers from './GroupMembers.vue'
import { useCustomerGroups } from './useCustomerGroups'
import type { CustomerGroup } from './useCustomerGroups'

const { can } = useSession()
const { t } = useI18n()
const { number } = useFormat()
const { groups, error, fetching, refresh } = useCustomerGroups()
const deletion = useAction(DeleteCustomerGroupMutation)

const { filters, withChanges } = useFilters('group')
const opened = computed(() => groups.value.find(({ id }) => id === filters.value.group))

const columns = computed(() => [
  { id: 'name', header: t('consoleCustomerGroups.name'), class: 'w-full whitespace-normal' },
  { id: 'members', header: t('consoleCustomerGroups.members'), numeric: true },
  { id: 'actions', header: t('consoleCustomerGroups.actions'), hideHeader: true },
])

/** Null for a new group. */
const editing = shallowRef<CustomerGroup | null>()
const deleting = shallowRef<CustomerGroup>()
</script>

<template>
  <ListPage
    :title="$t('consoleCustomerGroups.title')"
    :text="$t('consoleCustomerGroups.lead')"
    :list="{ rows: groups, error, fetching, refresh }"
    :columns="columns"
    :more="[can('CATALOGUE_READ') && { label: $t('consolePriceLists.title'), to: { name: 'console-price-lists' } }]"
    :empty="{ title: $t('consoleCustomerGroups.empty.title'), text: $t('consoleCustomerGroups.empty.text') }"
  >
    <template #buttons>
      <UButton v-if="can('CUSTOMERS_WRITE')" icon="i-lucide-plus" @click="editing = null">
        {{ $t('consoleCustomerGroups.new') }}
      </UButton>
    </template>
    <template #name="{ row }">
      <RouterLink
        :to="withChanges({ group: row.id })"
        class="font-medium wrap-anywhere text-primary hover:underline"
        aria-current-value="false"
      >
        {{ row.name }}
      </RouterLink>
      <p v-if="row.showNetPrices" class="text-muted">{{ $t('consoleCustomerGroups.seesNetPrices') }}</p>
    </template>
    <template #members="{ row }">{{ number(row.memberCount) }}</template>
    <template #actions="{ row }">
      <div v-if="can('CUSTOMERS_WRITE')" class="flex">
        <IconButton
          icon="i-lucide-pencil"
          :label="$t('consoleCustomerGroups.editOf', { name: row.name })"
          @click="editing = row"
        />
        <IconButton
          icon="i-lucide-trash-2"
          :label="$t('consoleCustomerGroups.deleteOf', { name: row.name })"
          @click="deleting = row"
        />
      </div>
    </template>
  </ListPage>
  <GroupMembers v-if="opened" :group="opened" />
  <GroupDialog v-if="editing !== undefined" :group="editing" @saved="refresh" @close="editing = undefined" />
  <FormDialog
    v-if="deleting"
    :title="$t('consoleCustomerGroups.deleteOf', { name: deleting.name })"
    :text="$t('consoleCustomerGroups.deleteText')"
    :confirm="$t('consolePriceLists.delete.action')"
    :success="$t('consoleCustomerGroups.deleted')"
    destructive
    :action="deletion"
    :submit="() => deleting && deletion.run({ id: deleting.id })"
    @done="refresh"
    @close="deleting = undefined"
  />
</template>
