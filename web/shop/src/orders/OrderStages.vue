<script setup lang="ts">
import { computed } from 'vue'
import { useFormat } from '@/ui/useFormat'
import { isReleased } from './holds'
import { hasBalanceDue, stagesOf } from './progress'
import type { OrderProgress, StageState } from './progress'

/** The saga's stages: completed, pending and compensated. */
const props = defineProps<{ order: OrderProgress; startedAt: string }>()

const stages = computed(() => stagesOf(props.order))
const unpaidKey = computed(() => {
  const { order } = props
  if (hasBalanceDue(order)) return 'orders.balance.title'
  if (order.amountHeld) return 'checkout.charges.held'
  return order.payments?.length === 1 && order.payments.every(isReleased) && 'orders.stage.payment.never'
})

const LOOKS: Record<StageState, { line: string; icon: string; tint: string }> = {
  waiting: { line: 'border-default', icon: 'i-lucide-circle-dashed', tint: 'text-dimmed' },
  current: { line: 'border-primary', icon: 'i-lucide-loader-circle', tint: 'text-primary motion-safe:animate-spin' },
  done: { line: 'border-primary', icon: 'i-lucide-circle-check', tint: 'text-primary' },
  failed: { line: 'border-error', icon: 'i-lucide-circle-x', tint: 'text-error' },
  compensating: {
    line: 'border-warning',
    icon: 'i-lucide-loader-circle',
    tint: 'text-warning motion-safe:animate-spin',
  },
  compensated: { line: 'border-accented', icon: 'i-lucide-undo-2', tint: 'text-muted' },
  never: { line: 'border-default', icon: 'i-lucide-circle-slash', tint: 'text-dimmed' },
}

const { seconds } = useFormat()

/** The time from placing the order to the stage's result, by the services' clocks. */
const after = (at: string) => seconds(Math.max(0, Date.parse(at) - Date.parse(props.startedAt)))
</script>

<template>
  <ol class="grid gap-y-0 md:grid-cols-4 md:gap-x-4">
    <li
      v-for="{ name, service, state, at } in stages"
      :key="name"
      class="flex gap-3 border-l-3 py-3 pl-4 transition-colors duration-500 md:border-t-3 md:border-l-0 md:py-4 md:pl-0"
      :class="LOOKS[state].line"
    >
      <UIcon :name="LOOKS[state].icon" class="mt-0.5 size-5 shrink-0" :class="LOOKS[state].tint" />
      <div>
        <p class="font-medium" :class="state === 'waiting' || state === 'never' ? 'text-muted' : 'text-highlighted'">
          {{ $t((name === 'payment' && unpaidKey) || `orders.stage.${name}.${state}`) }}
        </p>
        <p class="mt-0.5 text-sm text-muted">
          {{ $t(`orders.service.${service}`) }}
          <template v-if="at">· {{ $t('orders.seconds', { s: after(at) }) }}</template>
        </p>
      </div>
    </li>
  </ol>
</template>
