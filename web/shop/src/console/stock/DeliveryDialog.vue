<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import TextField from '@/ui/TextField.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { readInteger } from '../parts/forms/numbers'
import { DATE_FIELD, MAX_UNITS } from './count'
import { ReceiveStockMutation, UpdateIncomingStockMutation } from './documents'
import UnitsInput from './UnitsInput.vue'
import type { Incoming } from './useStock'
import VariantName from './VariantName.vue'

/** Receives, changes or cancels incoming stock. */
const props = defineProps<{ kind: 'receive' | 'change' | 'cancel'; entries: readonly Incoming[] }>()
const [receipt, update] = [useAction(ReceiveStockMutation), useAction(UpdateIncomingStockMutation)]

const expectedOn = ref(props.entries[0]?.expectedOn ?? '')
const lines = reactive(
  props.entries.map((entry) => ({ ...entry, text: props.kind === 'cancel' ? '0' : String(entry.quantity) })),
)
const unitsOf = ({ text }: { text: string }) => readInteger(text, 0, MAX_UNITS)
const arrived = computed(() =>
  lines.map((line) => ({ id: line.id, quantity: unitsOf(line) })).filter(({ quantity }) => quantity),
)
const isValid = computed(
  () => lines.every((line) => unitsOf(line) !== null) && (props.kind !== 'receive' || arrived.value.length > 0),
)

async function updateAll() {
  for (const line of lines) {
    // An unchanged quantity is not sent, because a colleague may have received some units meanwhile.
    const quantity = unitsOf(line) === line.quantity ? undefined : unitsOf(line)
    if (quantity === undefined && expectedOn.value === line.expectedOn) continue
    if (!(await update.run({ id: line.id, quantity, expectedOn: expectedOn.value }))) return false
    Object.assign(line, { quantity: unitsOf(line), expectedOn: expectedOn.value })
  }
  return true
}

const submit = () => (props.kind === 'receive' ? receipt.run({ items: arrived.value }) : updateAll())
</script>

<template>
  <FormDialog
    width="2xl"
    :title="$t(`consoleStock.${kind}.title`)"
    :text="$t(`consoleStock.${kind}.text`)"
    :confirm="$t(`consoleStock.${kind}.confirm`)"
    :success="$t(`consoleStock.${kind}.done`)"
    :destructive="kind === 'cancel'"
    :disabled="!isValid"
    :action="kind === 'receive' ? receipt : update"
    :submit="submit"
  >
    <TextField
      v-if="kind === 'change'"
      v-model="expectedOn"
      v-bind="DATE_FIELD"
      :label="$t('consoleStock.deliveries.date')"
    />
    <ul class="divide-y divide-(--ui-border-muted) text-sm">
      <li v-for="line in lines" :key="line.id" class="flex items-center gap-3 py-2">
        <VariantName v-if="line.product" :variant="line.product" />
        <span class="ml-auto text-toned">{{ $t('consoleStock.deliveries.expected', { n: line.quantity }) }}</span>
        <UnitsInput
          v-if="kind !== 'cancel'"
          v-model="line.text"
          :label="$t('consoleStock.quantityOf', { name: line.product?.name })"
          :invalid="unitsOf(line) === null"
        />
      </li>
    </ul>
  </FormDialog>
</template>
