<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { useSession } from '@/account/useSession'
import SelectField from '@/ui/SelectField.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import ExportStatus from '../parts/files/ExportStatus.vue'
import { readInteger } from '../parts/forms/numbers'
import ListPage from '../parts/lists/ListPage.vue'
import SearchBox from '../parts/lists/SearchBox.vue'
import { useFilters } from '../parts/lists/useFilters'
import { useSelection } from '../parts/lists/useSelection'
import BulkActions from './BulkActions.vue'
import CustomerDialog from './CustomerDialog.vue'
import CustomerTable from './CustomerTable.vue'
import { useCustomerExport } from './useCustomerExport'
import { useCustomers } from './useCustomers'

const PER_PAGE = 25
const CHOICES = { orders: ['1', '2', '5'], newsletter: ['yes', 'no'], account: ['yes', 'no'] }

const { t } = useI18n()
const router = useRouter()
const { can } = useSession()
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
const filterCount = computed(() => Object.values({ ...filter.value, q: null }).filter((value) => value !== null).length)
const showsFilters = ref(filterCount.value > 0)

const chosen = useSelection('prost.selectedCustomers', () => filter.value)
const { job, exportAll } = useCustomerExport()
const more = computed(() => [
  {
    label: t('console.export.action'),
    icon: 'i-lucide-download',
    disabled: list.rows.length === 0,
    onSelect: () => exportAll(filter.value),
  },
])
const isCreating = ref(false)
</script>

<template>
  <ListPage :title="$t('console.customers')" :list="list" :paging="paging" :more keep-rows-on-error>
    <template #buttons>
      <UButton v-if="can('CUSTOMERS_WRITE')" @click="isCreating = true">
        {{ $t('consoleCustomers.add') }}
      </UButton>
    </template>
    <template #above>
      <ExportStatus :job />
      <div class="mb-4 flex flex-wrap gap-2">
        <SearchBox v-model="typed.q" :label="$t('consoleCustomers.search')" class="flex-1 md:basis-56" />
        <SecondaryButton
          icon="i-lucide-list-filter"
          class="md:hidden"
          :aria-expanded="showsFilters"
          @click="showsFilters = !showsFilters"
        >
          {{ $t('consoleOrders.filters.action', filterCount) }}
        </SecondaryButton>
        <div class="w-full grid-cols-2 gap-2 md:contents" :class="showsFilters ? 'grid' : 'hidden'">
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
      </div>
    </template>
    <template #table>
      <CustomerTable
        v-model:chosen="chosen"
        :customers="list.rows"
        :fetching="list.fetching"
        :empty-text="$t(isFiltered ? 'consoleCustomers.noneText' : 'consoleCustomers.noneYet')"
      />
    </template>
  </ListPage>
  <BulkActions
    :key="JSON.stringify(filter)"
    v-model="chosen"
    :filter
    :has-pages="Boolean(paging.after || list.next)"
    @tagged="list.refresh"
  />
  <CustomerDialog
    v-if="isCreating"
    @saved="router.push({ name: 'console-customer', params: { id: $event } })"
    @close="isCreating = false"
  />
</template>
