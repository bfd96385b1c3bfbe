<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import MarkPaidDialog from './MarkPaidDialog.vue'
import { receivableOf } from './outcomes'
import type { Receivable } from './outcomes'
import type { ConsoleOrder } from './useOrders'

/** The button that records a payment. Renders nothing for an order that expects none. */
const props = defineProps<{ order: ConsoleOrder }>()
const emit = defineEmits<{ tried: [] }>()

const receivable = computed(() => receivableOf(props.order))
/** Fixed while the dialog is open, so that a retry after a lost response is the same request. */
const asked = shallowRef<Receivable | null>(null)
</script>

<template>
  <UButton
    v-if="receivable"
    :color="receivable.kind === 'awaited' ? 'primary' : 'neutral'"
    :variant="receivable.kind === 'awaited' ? 'solid' : 'outline'"
    icon="i-lucide-landmark"
    @click="asked = receivable"
  >
    {{ $t('consoleOrders.markPaid.action') }}
  </UButton>
  <MarkPaidDialog v-if="asked" :order="order" :expected="asked" @tried="emit('tried')" @close="asked = null" />
</template>
