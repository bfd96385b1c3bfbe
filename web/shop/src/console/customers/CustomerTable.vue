<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import DataTable from '../parts/lists/DataTable.vue'
import TimeText from '../parts/time/TimeText.vue'
import TagList from '../parts/values/TagList.vue'
import { lastOrderAt } from './lastOrder'
import SpentText from './SpentText.vue'
import type { Customer } from './useCustomers'

defineProps<{ customers: readonly Customer[]; fetching?: boolean; emptyText?: string }>()
/** The ids of the selected customers. Without this model, there are no checkboxes. */
const chosen = defineModel<readonly string[]>('chosen')
const { t, locale } = useI18n()

const countries = computed(() => new Intl.DisplayNames(locale.value, { type: 'region' }))
// An imported address may have no country, or its name.
const countryOf = (code: string) => (/^[a-z]{2}$/i.test(code) ? countries.value.of(code) : code)
const placeOf = ({ addresses: [address] }: Customer) =>
  address && [address.city, countryOf(address.countryCode)].filter(Boolean).join(', ')
const nameOf = ({ name, email, phone }: Customer) => name || email || phone || '–'
const columns = computed(() => [
  { id: 'select', header: t('console.selection.title'), class: 'w-8', hidden: !chosen.value },
  { id: 'name', header: t('consoleCustomers.customer'), class: 'whitespace-normal wrap-anywhere' },
  { id: 'place', header: t('consoleCustomers.place'), class: 'whitespace-normal max-md:hidden' },
  { id: 'orders', header: t('console.orders'), numeric: true, class: 'max-sm:hidden' },
  { id: 'spent', header: t('consoleCustomers.spent'), numeric: true },
  { id: 'last', header: t('consoleCustomers.lastOrder'), numeric: true, class: 'max-sm:hidden' },
])
</script>

<template>
  <DataTable
    v-model:selected="chosen"
    :selection="{
      all: $t('consoleCustomers.bulk.selectAll'),
      one: (row) => $t('consoleCustomers.bulk.selectOne', { name: nameOf(row) }),
    }"
    :rows="customers"
    :columns="columns"
    :label="$t('console.customers')"
    :fetching="fetching"
    :empty="{ title: $t('consoleCustomers.none'), text: emptyText }"
  >
    <template #name="{ row }">
      <RouterLink :to="{ name: 'console-customer', params: { id: row.id } }" class="group after:absolute after:inset-0">
        <span class="block font-medium text-highlighted group-hover:underline">
          {{ nameOf(row) }}
        </span>
        <span v-if="row.name" class="block text-muted">{{ row.email }}</span>
      </RouterLink>
      <TagList :tags="row.tags" class="mt-1" />
    </template>
    <template #place="{ row }">{{ placeOf(row) }}</template>
    <template #orders="{ row }">{{ row.orderCount }}</template>
    <template #spent="{ row }"><SpentText :sums="row.totalSpent" /></template>
    <template #last="{ row }">
      <TimeText v-if="lastOrderAt(row)" :at="lastOrderAt(row) ?? ''" class="text-muted" />
    </template>
  </DataTable>
</template>
