<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import SelectField from '@/ui/SelectField.vue'
import { useSession } from '@/account/useSession'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import SearchBox from '../parts/lists/SearchBox.vue'
import { useFilters } from '../parts/lists/useFilters'
import DayFilter from './DayFilter.vue'
import { FILTER_NAMES, FULFILLMENT_STATUSES, NO_FILTERS, PAYMENT_STATUSES, TABS, listOf, switchTo } from './orderFilter'

/** The search and filters of the order list. Stuck orders and refunds due cannot be filtered further. */
defineProps<{ filterable: boolean }>()
const { can } = useSession()
const { t, te } = useI18n()
const { filters, change, retype, typed, picked } = useFilters(...FILTER_NAMES)

const otherList = computed(() => (TABS.some((tab) => tab === listOf(filters.value)) ? '' : listOf(filters.value)))
const otherLists = computed(() => {
  const offered = [
    '',
    'SHIPPED',
    'FAILED_CHECKOUTS',
    can('REFUNDS_READ') ? 'REFUND_DUE' : '',
    can('SYSTEM_READ') ? 'STUCK' : '',
    otherList.value,
  ]
  return [...new Set(offered)].map((value) => {
    const key = `consoleOrders.lists.${value || 'other'}`
    return { value, text: t(te(key) ? key : `consoleOrders.status.${value}`) }
  })
})
const optionsOf = (values: readonly string[], texts: string, any: string) => [
  { value: '', text: t(`consoleOrders.filters.${any}`) },
  ...values.map((value) => ({ value, text: t(`consoleOrders.${texts}.${value}`) })),
]

const activeCount = computed(() => {
  const { payment, fulfillment, tag, from, to } = filters.value
  return [otherList.value, payment, fulfillment, tag, from || to].filter(Boolean).length
})
const isOpen = ref(false)
watch(activeCount, (count) => (isOpen.value ||= count > 0), { immediate: true })
</script>

<template>
  <div>
    <div class="flex gap-2">
      <SearchBox
        :model-value="filters.q"
        :label="$t(can('CUSTOMERS_READ') ? 'consoleOrders.search' : 'consoleOrders.searchWithoutEmail')"
        class="flex-1 sm:max-w-96"
        @update:model-value="(q) => retype(q ? { ...NO_FILTERS, q } : { q })"
      />
      <SecondaryButton icon="i-lucide-list-filter" :aria-expanded="isOpen" @click="isOpen = !isOpen">
        {{ $t('consoleOrders.filters.action', activeCount) }}
      </SecondaryButton>
    </div>
    <div v-if="isOpen" class="mt-3 grid grid-cols-2 items-center gap-2 sm:flex sm:flex-wrap">
      <SelectField
        :model-value="otherList"
        :label="$t('consoleOrders.lists.other')"
        :options="otherLists"
        label-hidden
        @update:model-value="change(switchTo($event))"
      />
      <template v-if="filterable">
        <SelectField
          v-model="picked.payment"
          :label="$t('consoleOrders.payments.title')"
          :options="optionsOf(PAYMENT_STATUSES, 'paymentStatus', 'anyPayment')"
          label-hidden
        />
        <SelectField
          v-model="picked.fulfillment"
          :label="$t('consoleOrders.fulfillment')"
          :options="optionsOf(FULFILLMENT_STATUSES, 'status', 'anyFulfillment')"
          label-hidden
        />
        <SearchBox v-model="typed.tag" :label="$t('consoleOrders.filters.tag')" class="sm:w-36" />
        <DayFilter :from="filters.from" :to="filters.to" class="col-span-2" @change="change" />
      </template>
      <UButton
        v-if="activeCount > 0"
        variant="link"
        class="px-0"
        @click="change({ ...NO_FILTERS, q: filters.q, view: otherList ? '' : filters.view })"
      >
        {{ $t('consoleOrders.filters.clear') }}
      </UButton>
    </div>
  </div>
</template>
