<script setup lang="ts">
import { computed } from 'vue'
import { RouterLink } from 'vue-router'
import { useLongWork } from '../parts/useLongWork'
import { useShipments } from './useShipments'
import type { Shipment } from './useShipments'

/** Marks several orders as shipped: what would happen, how far it is, then what came of it. */
const props = defineProps<{ orders: readonly Shipment[] }>()
const emit = defineEmits<{ done: []; close: [] }>()
const { state, done, failures, run, stop } = useShipments()

const total = computed(() => props.orders.length)
const { isRunning, start, close } = useLongWork(
  { state, mayRun: () => state.value === 'ready', run: () => run(props.orders), stop },
  emit,
)
</script>

<template>
  <UModal
    open
    :title="$t('consoleOrders.shipments.title', total)"
    :description="$t('consoleOrders.shipments.text')"
    :dismissible="!isRunning"
    :ui="{ description: 'mt-2 text-toned', content: 'max-w-lg' }"
    @update:open="close"
  >
    <template #body>
      <form class="space-y-5" @submit.prevent="start">
        <div v-if="state !== 'ready'" role="status">
          <UProgress v-if="isRunning" :model-value="done" :max="total" :aria-label="$t('consoleOrders.shipments.progress')" />
          <p class="mt-3 font-medium text-highlighted">
            {{ $t('consoleOrders.shipments.report', { n: done - failures.length, total }) }}
          </p>
          <p v-if="state === 'done' && done < total" class="mt-1 text-sm text-muted">
            {{ $t('consoleOrders.shipments.stopped', { n: total - done }) }}
          </p>
          <ul v-if="failures.length > 0" class="mt-3 space-y-1 text-sm">
            <li v-for="{ id, number, reason } in failures" :key="id">
              <RouterLink :to="{ name: 'console-order', params: { id } }" class="font-mono text-primary hover:underline">
                {{ number }}
              </RouterLink>
              <span class="ml-2 text-error">{{ reason }}</span>
            </li>
          </ul>
        </div>
        <div class="flex justify-end gap-2">
          <UButton
            v-if="isRunning"
            color="neutral"
            variant="outline"
            icon="i-lucide-square"
            :loading="state === 'stopping'"
            @click="stop"
          >
            {{ $t('consoleOrders.shipments.stop') }}
          </UButton>
          <UButton v-else-if="state === 'done'" @click="emit('close')">{{ $t('console.close') }}</UButton>
          <template v-else>
            <UButton color="neutral" variant="ghost" @click="emit('close')">{{ $t('console.cancel') }}</UButton>
            <UButton type="submit">{{ $t('consoleOrders.acts.ship.action') }}</UButton>
          </template>
        </div>
      </form>
    </template>
  </UModal>
</template>
