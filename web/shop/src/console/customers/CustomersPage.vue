<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { useSession } from '@/account/useSession'
import { useShop } from '@/shop/useShop'
import SelectField from '@/ui/SelectField.vue'
import { useFormat } from '@/ui/useFormat'
import ExportButton from '../parts/files/ExportButton.vue'
import { readInteger } from '../parts/forms/numbers'
import ListPage from '../parts/lists/ListPage.vue'
import SearchBox from '../parts/lists/SearchBox.vue'
import { useFilters } from '../parts/lists/useFilters'
import { useReading } from '../parts/data/useReading'
import { CSV_COLUMNS, csvRow } from './customerCsv'
import CustomerDialog from './CustomerDialog.vue'
import CustomerTable from './CustomerTable.vue'
import { CustomersQuery } from './documents'
import { useCustomers } from './useCustomers'
import type { Customer } from './useCustomers'

const PER_PAGE = 25
const PER_EXPORT_PAGE = 100
const CHOICES = { orders: ['1', '2', '5'], newsletter: ['yes', 'no'], account: ['yes', 'no'] }

const { t } = useI18n()
const router = useRouter()
const { can } = useSession()
const { shop } = useShop()
const { region } = useFormat()
const read = useReading()
const { filters, paging, picked, typed } = useFilters('q', 'tag', 'orders', 'newsletter', 'account')

const flagOf = (text: string) => (text ? text === 'yes' : null)
const filter = computed(() => ({
  q: filters.value.q || null,
  tag: filters.value.tag || null,
  minOrders: readInteger(filters.value.orders, 1, 1_000_000),
  consent: flagOf(filters.value.newsletter),
  hasAccount: flagOf(filters.value.account),
}))
const isFiltered = computed(() => Object.values(filter.value).some((value) => value !== null))
const list = useCustomers(() => ({ ...filter.value, first: PER_PAGE, after: paging.after }))

const optionsOf = (name: keyof typeof CHOICES) =>
  ['', ...CHOICES[name]].map((value) => ({ value, text: t(`consoleCustomers.filters.${name}.${value || 'all'}`) }))
const exportPage = async (after: string | null) =>
  (await read(CustomersQuery, { ...filter.value, first: PER_EXPORT_PAGE, after })).customers
const rowsOf = (customer: Customer) => [csvRow(customer, shop.value.currency, region.value)]
const isCreating = ref(false)
</script>

<template>
  <ListPage :title="$t('console.customers')" :list="list" :paging="paging" keep-rows-on-error>
    <template #buttons>
      <ExportButton
        v-if="list.rows.length > 0"
        :key="JSON.stringify(filter)"
        file-name="customers.csv"
        :columns="CSV_COLUMNS"
        :page-at="exportPage"
        :rows-of="rowsOf"
      />
      <UButton v-if="can('CUSTOMERS_WRITE')" icon="i-lucide-plus" @click="isCreating = true">
        {{ $t('consoleCustomers.add') }}
      </UButton>
    </template>
    <template #above>
      <div class="mb-5 grid grid-cols-2 gap-2 md:flex md:flex-wrap">
        <SearchBox v-model="typed.q" :label="$t('consoleCustomers.search')" class="col-span-2 grow" />
        <SelectField
          v-for="(_, name) in CHOICES"
          :key="name"
          v-model="picked[name]"
          :label="$t(`consoleCustomers.filters.${name}.label`)"
          :options="optionsOf(name)"
          label-hidden
        />
        <SearchBox v-model="typed.tag" :label="$t('consoleCustomers.filters.tag')" class="md:w-36" />
      </div>
    </template>
    <template #table>
      <CustomerTable
        :customers="list.rows"
        :fetching="list.fetching"
        :empty-text="$t(isFiltered ? 'consoleCustomers.noneText' : 'consoleCustomers.noneYet')"
      />
    </template>
  </ListPage>
  <CustomerDialog
    v-if="isCreating"
    @saved="router.push({ name: 'console-customer', params: { id: $event } })"
    @close="isCreating = false"
  />
</template>
