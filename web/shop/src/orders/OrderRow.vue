<script setup lang="ts">
import { computed } from 'vue'
import { RouterLink } from 'vue-router'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import MoneyText from '@/ui/MoneyText.vue'
import ProductImage from '@/ui/ProductImage.vue'
import { useFormat } from '@/ui/useFormat'
import { goodsOf, withItems } from './current'
import { hasBalanceDue } from './progress'
import StatusText from './StatusText.vue'
import type { OrderSummary } from './useOrders'

/** An order in the list: image, items, status and total. The whole row is one link. */
const props = defineProps<{ order: OrderSummary }>()
const { date, money } = useFormat()
const catalogLanguage = useCatalogLanguage()

const SHOWN = 3
const goods = computed(() => withItems(goodsOf(props.order.current), props.order.items))
const pictures = computed(() => goods.value.slice(0, SHOWN).map(({ product }) => product?.imageUrl))
const names = computed(() => goods.value.map(({ item }) => item.name))
</script>

<template>
  <li class="group relative flex items-center gap-5 py-4">
    <div class="flex w-14 shrink-0 sm:w-32 sm:-space-x-6" aria-hidden="true">
      <ProductImage
        v-for="(picture, index) in pictures"
        :key="index"
        :src="picture"
        class="size-14 shrink-0 rounded-md ring-2 ring-bg not-first:max-sm:hidden"
      />
    </div>
    <div class="min-w-0 flex-1">
      <RouterLink
        :to="{ name: 'order', params: { id: order.id } }"
        class="block truncate font-medium text-highlighted group-hover:underline after:absolute after:inset-0"
      >
        <span :lang="catalogLanguage">{{ names[0] }}</span>
        {{ names.length > 1 ? $t('orders.more', { n: names.length - 1 }) : '' }}
      </RouterLink>
      <p class="mt-0.5 text-sm text-muted">{{ order.number }} · {{ date(order.createdAt) }}</p>
      <p v-if="hasBalanceDue(order)" class="mt-0.5 text-sm text-toned">
        {{ $t('orders.balance.amount', { amount: money(order.balanceDue) }) }}
      </p>
      <StatusText :order="order" class="mt-1 text-sm sm:hidden" />
    </div>
    <StatusText :order="order" class="w-40 max-sm:hidden" />
    <MoneyText :value="order.current.total" class="text-right font-medium text-highlighted sm:w-28" />
  </li>
</template>
