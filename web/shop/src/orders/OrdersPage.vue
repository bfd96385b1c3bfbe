<script setup lang="ts">
import { computed } from 'vue'
import { RouterLink } from 'vue-router'
import FaultNotice from '@/ui/FaultNotice.vue'
import PageTurns from '@/ui/PageTurns.vue'
import GuestOrders from './guest/GuestOrders.vue'
import { useGuestOrders } from './guest/useGuestOrders'
import ImportedOrders from './imported/ImportedOrders.vue'
import { useImportedOrders } from './imported/useImportedOrders'
import { FILTERS, writeListState } from './listState'
import OrderRow from './OrderRow.vue'
import { useOrders } from './useOrders'

const { state, orders, next, error, fetching, retry } = useOrders()
const guest = useGuestOrders()
const imported = useImportedOrders()

const filters = computed(() => [null, ...FILTERS])
const isEmpty = computed(() => !fetching.value && orders.value.length === 0)
const hasOnlyOtherOrders = computed(
  () => isEmpty.value && !error.value && !state.value.status && guest.orders.length + imported.orders.length > 0,
)
const listOf = (changes: Partial<typeof state.value>) => ({
  name: 'orders',
  query: writeListState({ ...state.value, after: '', ...changes }),
})
</script>

<template>
  <div class="page pt-10 md:pt-14">
    <h1 class="text-title font-semibold text-highlighted">{{ $t('orders.title') }}</h1>

    <nav v-if="!hasOnlyOtherOrders" class="mt-6" :aria-label="$t('orders.filter')">
      <ul class="-mx-5 flex gap-1 overflow-x-auto px-5 pb-1 sm:-mx-3 sm:px-0">
        <li v-for="filter in filters" :key="filter ?? ''" class="shrink-0">
          <RouterLink
            :to="listOf({ status: filter })"
            :aria-current="filter === state.status ? 'page' : undefined"
            class="block rounded-md px-3 py-2 text-toned hover:bg-elevated"
            :class="{ 'bg-elevated font-semibold text-highlighted': filter === state.status }"
          >
            {{ filter ? $t(`orders.status.${filter}`) : $t('orders.all') }}
          </RouterLink>
        </li>
      </ul>
    </nav>

    <div v-if="!hasOnlyOtherOrders" class="mt-6">
      <FaultNotice v-if="error && orders.length === 0" :fault="error" @retry="retry" />
      <div v-else-if="isEmpty" class="py-10">
        <h2 class="text-heading font-semibold text-highlighted">
          {{ state.status ? $t('orders.empty.filtered') : $t('orders.empty.title') }}
        </h2>
        <p class="mt-3 max-w-prose text-muted">{{ $t('orders.empty.text') }}</p>
        <UButton :to="state.status ? { name: 'orders' } : { name: 'products' }" size="lg" class="mt-6">
          {{ state.status ? $t('orders.empty.all') : $t('orders.empty.browse') }}
        </UButton>
      </div>
      <ul v-else class="divide-y divide-default border-y border-default">
        <template v-if="orders.length === 0">
          <li v-for="index in 4" :key="index" class="py-5" aria-hidden="true"><USkeleton class="h-16 w-full" /></li>
        </template>
        <OrderRow v-for="order in orders" :key="order.id" :order="order" />
      </ul>

      <PageTurns
        class="mt-8"
        :after="state.after"
        :next="next"
        :page-at="(after) => listOf({ after })"
        :label="$t('orders.pages')"
        :texts="{ first: $t('orders.newest'), previous: $t('orders.newer'), next: $t('orders.older') }"
      />
    </div>
    <ImportedOrders v-if="!state.status && !error" :imported="imported" class="mt-10" />
    <GuestOrders v-if="!state.status" :guest="guest" class="mt-10" />
  </div>
</template>
