<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import type { ResultOf } from '@/graphql/tada'
import MoneyText from '@/ui/MoneyText.vue'
import { useSession } from '@/account/useSession'
import DataTable from '../parts/DataTable.vue'
import TimeText from '../parts/TimeText.vue'
import type { OrderRowFields } from './documents'
import OrderStatusTag from './OrderStatusTag.vue'
import { flagsOf, isShippableInBulk, shownFulfillment, shownStatus } from './outcomes'
import TestTag from './TestTag.vue'
import { useFailures } from './useFailures'

type OrderRow = ResultOf<typeof OrderRowFields>

const props = defineProps<{ orders: readonly OrderRow[]; fetching: boolean; emptyText?: string }>()
/** The ids of the orders selected for shipping. Without this model, there are no checkboxes. */
const chosen = defineModel<readonly string[]>('chosen')
const { can } = useSession()
const { t } = useI18n()
const { nameOf } = useFailures()
const catalogLanguage = useCatalogLanguage()

const shippable = computed(() => (chosen.value && can('ORDERS_WRITE') ? props.orders.filter(isShippableInBulk).map(({ id }) => id) : []))
const isAllChosen = computed(() => shippable.value.every((id) => chosen.value?.includes(id)))
const isSomeChosen = computed(() => shippable.value.some((id) => chosen.value?.includes(id)))

function choose(ids: readonly string[], isOn: boolean) {
  const others = (chosen.value ?? []).filter((id) => !ids.includes(id))
  chosen.value = isOn ? [...others, ...ids] : others
}

const columns = computed(() => [
  ...(shippable.value.length > 0 ? [{ id: 'select', header: t('consoleOrders.shipments.select'), class: 'w-0' }] : []),
  { id: 'order', header: t('consoleOrders.order') },
  { id: 'status', header: t('consoleOrders.state') },
  { id: 'items', header: t('consoleOrders.items'), class: 'max-md:hidden w-full' },
  { id: 'total', header: t('consoleOrders.total'), numeric: true },
  { id: 'placed', header: t('consoleOrders.placed'), class: 'max-sm:hidden', numeric: true },
])

/** An order's items in one line: the first, and the number of others. */
function summary({ items }: OrderRow) {
  const [first] = items
  if (!first) return { name: '', more: 0 }
  return { name: first.quantity > 1 ? `${first.quantity} × ${first.name}` : first.name, more: items.length - 1 }
}
</script>

<template>
  <DataTable
    :rows="orders"
    :columns="columns"
    :label="$t('console.orders')"
    :row-key="(order: OrderRow) => order.id"
    :fetching="fetching"
    :empty="{ title: $t('consoleOrders.empty.title'), text: emptyText ?? $t('consoleOrders.empty.text') }"
  >
    <template #select-head>
      <UCheckbox
        :model-value="isAllChosen ? true : isSomeChosen ? 'indeterminate' : false"
        :aria-label="$t('consoleOrders.shipments.selectAll')"
        @update:model-value="choose(shippable, $event === true)"
      />
    </template>
    <template #select="{ row }">
      <UCheckbox
        v-if="isShippableInBulk(row)"
        class="relative z-10"
        :model-value="chosen?.includes(row.id)"
        :aria-label="$t('consoleOrders.shipments.selectOne', { id: row.number })"
        @update:model-value="choose([row.id], $event === true)"
      />
    </template>
    <template #order="{ row }">
      <RouterLink
        :to="{ name: 'console-order', params: { id: row.id } }"
        class="font-mono text-[0.8125rem] font-medium whitespace-nowrap text-highlighted after:absolute after:inset-0 hover:underline"
        :title="row.id"
      >
        {{ row.number }}
      </RouterLink>
      <p v-if="row.test" class="mt-0.5"><TestTag /></p>
    </template>
    <template #status="{ row }">
      <OrderStatusTag :status="shownStatus(row)" :pickup="row.shippingMethod?.pickup" />
      <p v-if="shownFulfillment(row)" class="mt-0.5 text-xs whitespace-nowrap text-muted">
        {{ $t(`consoleAfterSale.fulfillment.${row.fulfillmentStatus}`) }}
      </p>
      <p v-if="row.failureCode" class="mt-0.5 text-xs whitespace-nowrap text-muted">{{ nameOf(row.failureCode) }}</p>
      <p v-for="flag in flagsOf(row)" :key="flag" class="mt-0.5 text-xs font-medium whitespace-nowrap text-error">
        {{ $t(`consoleOrders.flags.${flag}.name`) }}
      </p>
    </template>
    <template #items="{ row }">
      <span class="block max-w-[28rem] truncate text-toned">
        <span :lang="catalogLanguage">{{ summary(row).name }}</span>
        <template v-if="summary(row).more > 0">{{ $t('consoleOrders.andMore', { n: summary(row).more }) }}</template>
      </span>
    </template>
    <template #total="{ row }"><MoneyText :value="row.total" /></template>
    <template #placed="{ row }"><TimeText :at="row.createdAt" class="text-muted" /></template>
  </DataTable>
</template>
