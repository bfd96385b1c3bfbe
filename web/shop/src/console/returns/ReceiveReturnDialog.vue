<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import LocationSelect from '../afterSale/LocationSelect.vue'
import { lastOrigin } from '../afterSale/origins'
import { chosenItems, linesOf, quantityOf, unitCount } from '../afterSale/quantities'
import type { Typed } from '../afterSale/quantities'
import QuantityPicker from '../afterSale/QuantityPicker.vue'
import type { ConsoleOrder } from '../orders/useOrders'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { ReceiveReturnMutation } from './documents'
import type { ConsoleReturn } from './steps'

/** Records which units of a return arrived, and which of them can be sold again. */
const props = defineProps<{ order: ConsoleOrder; request: ConsoleReturn }>()
const action = useAction(ReceiveReturnMutation)

const lines = linesOf(
  props.order.items,
  ({ id }) => props.request.items.find(({ itemId }) => itemId === id)?.quantity ?? 0,
)
const received = ref<Typed>({})
const restock = ref(true)
const locationId = ref(lastOrigin(props.order.fulfillments))
const restocked = ref<Typed>({})
const receivedLines = computed(() =>
  linesOf(
    lines.map((line) => ({ ...line, id: line.itemId })),
    (line) => quantityOf(line, received.value) ?? 0,
  ),
)
const choosesRestocked = computed(() => restock.value && unitCount(receivedLines.value) > 1)

const input = computed(() => {
  const items = chosenItems(lines, received.value)
  const restockItems = restock.value
    ? chosenItems(receivedLines.value, choosesRestocked.value ? restocked.value : {})
    : []
  if (!items?.length || !restockItems) return null
  return {
    id: props.request.id,
    items,
    ...(restockItems.length > 0 && { restockItems, locationId: locationId.value || null }),
  }
})
</script>

<template>
  <FormDialog
    :title="$t('consoleReturns.receive.title', { number: request.number })"
    :text="$t('consoleReturns.receive.text')"
    :confirm="$t('consoleReturns.receive.action')"
    :success="$t('consoleReturns.receive.done')"
    :disabled="!input"
    :action="action"
    :submit="() => input && action.run(input)"
  >
    <QuantityPicker v-model="received" :lines="lines" :legend="$t('consoleReturns.received')" />
    <UCheckbox v-model="restock" :label="$t('consoleAfterSale.restock')" />
    <LocationSelect v-if="restock" v-model="locationId" :label="$t('consoleAfterSale.restockAt')" />
    <QuantityPicker
      v-if="choosesRestocked"
      v-model="restocked"
      :lines="receivedLines"
      :legend="$t('consoleReturns.restocked')"
    />
  </FormDialog>
</template>
