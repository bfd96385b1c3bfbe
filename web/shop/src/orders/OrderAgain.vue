<script setup lang="ts">
import { computed, ref } from 'vue'
import { useCart } from '@/cart/useCart'
import type { Wanted } from '@/cart/useCart'
import ActionErrors from '@/ui/ActionErrors.vue'
import { plainEntries } from '@/ui/metadata'
import { allowedQuantity } from '@/ui/quantities'
import { goodsOf, withItems } from './current'
import type { Order } from './useOrder'

/** Adds an order's items to the cart at current prices, except those that are no longer sold. */
const props = defineProps<{ order: Order }>()
const { addAll, addErrors, addFault } = useCart()

const items = computed(() => withItems(goodsOf(props.order.current), props.order.items))
const sold = computed(() =>
  items.value.flatMap(({ product, quantity, metadata }): Wanted[] =>
    product ? [{ productId: product.id, quantity, metadata: plainEntries(metadata) }] : [],
  ),
)
const isIncomplete = computed(() => sold.value.length < items.value.length)

/** The items that a lost connection left out. The next press continues with them. */
const left = ref<readonly Wanted[]>([])
const isAdjusted = ref(false)

/** Fits a variant's only line to its present quantity rule. */
function fitted(line: Wanted): Wanted {
  const [item, another] = items.value.filter(({ product }) => product?.id === line.productId)
  const quantity = another ? line.quantity : allowedQuantity(line.quantity, item?.product?.quantityRule)
  isAdjusted.value ||= quantity !== line.quantity
  return { ...line, quantity }
}

/** Items whose inputs have changed are skipped. */
const hasSkipped = ref(false)
const errors = computed(() => addErrors.value.filter(({ field }) => !field?.includes('metadata')))

async function orderAgain() {
  left.value = await addAll(left.value.length > 0 ? left.value : sold.value.map(fitted))
  while (left.value.length > 0) {
    if (errors.value.length < addErrors.value.length) hasSkipped.value = true
    else if (left.value.length > 1 && addErrors.value.some(({ code }) => code === 'QUANTITY_NOT_ALLOWED'))
      isAdjusted.value = true
    else break
    left.value = await addAll(left.value.slice(1))
  }
}
</script>

<template>
  <div v-if="sold.length > 0" class="space-y-3">
    <UButton color="neutral" variant="outline" size="lg" icon="i-lucide-rotate-cw" loading-auto @click="orderAgain">
      {{ $t('orders.again.order') }}
    </UButton>
    <p v-if="isIncomplete" class="text-sm text-muted">{{ $t('orders.again.incomplete') }}</p>
    <p v-if="isAdjusted" class="text-sm text-muted">{{ $t('orders.again.adjusted') }}</p>
    <p v-if="hasSkipped" role="alert" class="text-sm text-warning">{{ $t('orders.again.inputs') }}</p>
    <ActionErrors :errors="errors" :fault="addFault" domain="cart" />
  </div>
</template>
