<script setup lang="ts">
import { computed, ref } from 'vue'
import { useShop } from '@/shop/useShop'
import { whyNotShipped } from './packing'
import type { OrderToShip } from './packing'
import ShippingRun from './ShippingRun.vue'
import { useObstacleText } from './useObstacleText'

/** Ships the selected orders, with optional tracking numbers. */
const props = defineProps<{ orders: readonly OrderToShip[] }>()
const emit = defineEmits<{ done: []; close: [] }>()
const obstacleText = useObstacleText()
const { shop } = useShop()

const carrier = ref('')
const numbers = ref<Record<string, string>>({})
const trackable = computed(() =>
  props.orders.filter((order) => !whyNotShipped(order, shop.value) && !order.shippingMethod?.pickup),
)
const lacksCarrier = computed(
  () => carrier.value.trim() === '' && Object.values(numbers.value).some((number) => number.trim() !== ''),
)

const rows = computed(() =>
  props.orders.map((order) => {
    const [obstacle, number] = [whyNotShipped(order, shop.value), numbers.value[order.id]?.trim()]
    return {
      ...order,
      text: obstacleText(obstacle ?? 'READY', order),
      tone: obstacle ? ('bad' as const) : ('quiet' as const),
      shipment: obstacle ? null : { ...order, tracking: number ? { carrier: carrier.value.trim(), number } : null },
    }
  }),
)
</script>

<template>
  <ShippingRun
    :title="$t('consoleOrders.acts.ship.title')"
    :rows="rows"
    :disabled="lacksCarrier"
    @done="emit('done')"
    @close="emit('close')"
  >
    <template v-if="trackable.length > 0">
      <UFormField
        :label="$t('consoleOrders.tracking.carrier')"
        :hint="$t('consoleOrders.optional')"
        :error="lacksCarrier ? $t('consoleOrders.shipments.noCarrier') : undefined"
      >
        <UInput v-model="carrier" maxlength="100" class="w-full" />
      </UFormField>
      <ul class="max-h-64 space-y-2 overflow-y-auto text-sm">
        <li v-for="{ id, number, shippingAddress } in trackable" :key="id" class="grid grid-cols-2 items-center gap-4">
          <span class="truncate">
            <span class="mr-2 font-medium">{{ number }}</span>
            {{ shippingAddress?.fullName }}
          </span>
          <UInput
            v-model="numbers[id]"
            :aria-label="$t('consoleOrders.shipments.number', { id: number })"
            :placeholder="$t('consoleOrders.tracking.number')"
            maxlength="100"
          />
        </li>
      </ul>
    </template>
  </ShippingRun>
</template>
