<script setup lang="ts">
import { computed } from 'vue'
import { RouterLink } from 'vue-router'
import FaultNotice from '@/ui/FaultNotice.vue'
import CustomerTable from '../customers/CustomerTable.vue'
import DiscountStatus from '../discounts/DiscountStatus.vue'
import { useDiscountTexts } from '../discounts/useDiscountTexts'
import ImportedMatches from '../importedOrders/ImportedMatches.vue'
import UnsentTag from '../messages/UnsentTag.vue'
import OrderTable from '../orders/OrderTable.vue'
import PageHead from '../parts/layout/PageHead.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import TimeText from '../parts/time/TimeText.vue'
import { useFilters } from '../parts/lists/useFilters'
import PlaceList from './PlaceList.vue'
import { search } from './places'
import { useFind } from './useFind'
import { usePlaces } from './usePlaces'

const { filters } = useFilters('q')
const { found, imported, products, productsError, discounts, discountsError, total, error, fetching, retry } = useFind(
  () => filters.value.q,
)
const { titleOf, offerOf } = useDiscountTexts()
const places = usePlaces()
const pages = computed(() => search(places.value, filters.value.q).slice(0, 9))
</script>

<template>
  <PageHead
    :title="filters.q ? $t('console.found', { q: filters.q }) : $t('console.find')"
    :text="total + pages.length > 0 ? undefined : $t('console.findHint')"
  />
  <section v-if="pages.length > 0" class="mb-10">
    <SectionHead :title="$t('consoleSettings.places')" />
    <PlaceList :places="pages" />
  </section>
  <div v-if="found" role="status" class="max-w-prose text-sm text-warning *:mb-6">
    <p v-if="found.unreachable.length > 0">
      {{ $t('console.foundPartly') }}
    </p>
    <p v-if="found.hasMore">{{ $t('console.foundMore') }}</p>
  </div>
  <FaultNotice v-if="error && !found?.unreachable.length" :fault="error" @retry="retry" />
  <div v-else-if="fetching && !found" aria-hidden="true" class="space-y-3">
    <USkeleton v-for="index in 5" :key="index" class="h-8 w-full" />
  </div>
  <p
    v-else-if="
      found &&
      total + pages.length === 0 &&
      !imported.error.value &&
      !productsError &&
      !discountsError &&
      found.unreachable.length === 0
    "
    class="max-w-prose border-t border-default py-10 text-muted"
  >
    {{ $t('console.foundNothing') }}
  </p>
  <div v-else-if="found" class="space-y-10">
    <section v-if="found.customers.length > 0">
      <SectionHead :title="$t('console.customers')" :count="found.customers.length" />
      <CustomerTable :customers="found.customers" />
    </section>
    <section v-if="found.orders.length > 0">
      <SectionHead :title="$t('console.orders')" :count="found.orders.length" />
      <OrderTable :orders="found.orders" :fetching="false" />
    </section>
    <ImportedMatches :list="imported" />
    <section v-if="products.length > 0 || productsError">
      <SectionHead :title="$t('console.products')">
        <RouterLink
          :to="{ name: 'console-products', query: { q: filters.q } }"
          class="text-sm text-primary hover:underline"
        >
          {{ $t('consoleProducts.preview.more') }}
        </RouterLink>
      </SectionHead>
      <FaultNotice v-if="productsError" :fault="productsError" @retry="retry" />
      <ul v-else class="divide-y divide-(--ui-border-muted) border-y border-default text-sm">
        <li v-for="{ id, name, sku } in products" :key="id" class="flex flex-wrap gap-x-4 py-2.5">
          <RouterLink
            :to="{ name: 'console-product', params: { id } }"
            class="font-medium text-highlighted hover:underline"
          >
            {{ name }}
          </RouterLink>
          <span class="text-muted">{{ sku }}</span>
        </li>
      </ul>
    </section>
    <section v-if="discounts.length > 0 || discountsError">
      <SectionHead :title="$t('consoleDiscounts.title')">
        <RouterLink
          :to="{ name: 'console-discounts', query: { q: filters.q } }"
          class="text-sm text-primary hover:underline"
        >
          {{ $t('consoleProducts.preview.more') }}
        </RouterLink>
      </SectionHead>
      <FaultNotice v-if="discountsError" :fault="discountsError" @retry="retry" />
      <ul v-else class="divide-y divide-(--ui-border-muted) border-y border-default text-sm">
        <li v-for="discount in discounts" :key="discount.id" class="flex flex-wrap gap-x-4 py-2.5">
          <RouterLink
            :to="{ name: 'console-discount', params: { id: discount.id } }"
            class="font-medium wrap-anywhere text-highlighted hover:underline"
          >
            {{ titleOf(discount) }}
          </RouterLink>
          <span class="text-muted">{{ offerOf(discount) }}</span>
          <DiscountStatus :status="discount.status" />
        </li>
      </ul>
    </section>
    <section v-if="found.users.length > 0">
      <SectionHead :title="$t('consoleCustomers.accounts')" :count="found.users.length" />
      <ul class="divide-y divide-(--ui-border-muted) border-y border-default text-sm">
        <li v-for="user in found.users" :key="user.id" class="flex flex-wrap gap-x-4 py-2.5">
          <RouterLink
            :to="{ name: 'console-customer', params: { id: user.id } }"
            class="font-medium text-highlighted hover:underline"
          >
            {{ user.email }}
          </RouterLink>
          <span class="text-muted">{{ user.username }}</span>
        </li>
      </ul>
    </section>
    <section v-if="found.deadLetters.items.length > 0">
      <SectionHead :title="$t('consoleMessages.dead.title')" :count="found.deadLetters.items.length" />
      <ul class="divide-y divide-(--ui-border-muted) border-y border-default text-sm">
        <li v-for="deadLetter in found.deadLetters.items" :key="deadLetter.id" class="flex flex-wrap gap-x-4 py-2.5">
          <RouterLink
            :to="{
              name: 'console-dead-letter',
              params: { service: deadLetter.service, queue: deadLetter.queue, id: deadLetter.id },
            }"
            class="font-medium text-highlighted hover:underline"
          >
            {{ deadLetter.eventType ?? $t('consoleMessages.unreadable') }}
          </RouterLink>
          <span class="text-muted">{{ deadLetter.queue }}</span>
          <span lang="en" class="text-error">{{ deadLetter.reason }}</span>
          <TimeText :at="deadLetter.deadAt" class="ml-auto text-muted" />
        </li>
      </ul>
    </section>
    <section v-if="found.unsentEvents.length > 0">
      <SectionHead :title="$t('consoleMessages.outbox.unsent')" :count="found.unsentEvents.length" />
      <ul class="divide-y divide-(--ui-border-muted) border-y border-default text-sm">
        <li v-for="event in found.unsentEvents" :key="event.eventId" class="flex flex-wrap gap-x-4 py-2.5">
          <RouterLink
            :to="{ name: 'console-outbox-event', params: { service: event.service, eventId: event.eventId } }"
            class="font-medium text-highlighted hover:underline"
          >
            {{ event.eventType }}
          </RouterLink>
          <span class="text-muted">{{ event.service }}</span>
          <UnsentTag :failed="event.failed" />
          <TimeText :at="event.recordedAt" class="ml-auto text-muted" />
        </li>
      </ul>
    </section>
  </div>
</template>
