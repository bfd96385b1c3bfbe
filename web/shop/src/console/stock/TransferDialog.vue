<script setup lang="ts">
import { computed, ref, watchEffect } from 'vue'
import { useAction } from '@/graphql/useAction'
import SelectField from '@/ui/SelectField.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { itemsOf, levelAt, unitsOf } from './count'
import type { Line } from './count'
import { TransferStockMutation } from './documents'
import { useLocations } from './useLocations'
import VariantLines from './VariantLines.vue'

const props = defineProps<{ fromId: string }>()
const { options } = useLocations()
const action = useAction(TransferStockMutation)

const [from, to, lines] = [ref(props.fromId), ref(''), ref<Line[]>([])]
const targets = computed(() => options.value.filter(({ value }) => value !== from.value))
watchEffect(() => {
  if (!to.value || to.value === from.value) to.value = targets.value[0]?.value ?? ''
})
const items = computed(() => itemsOf(lines.value))
const lacking = computed(() =>
  lines.value.filter((line) => (unitsOf(line) ?? 0) > levelAt(line.variant, from.value).onHand),
)
</script>

<template>
  <FormDialog
    width="2xl"
    :title="$t('consoleStock.transfer.title')"
    :text="$t('consoleStock.transfer.text')"
    :confirm="$t('consoleStock.transfer.action')"
    :success="$t('consoleStock.transfer.done')"
    :disabled="!items"
    :action="action"
    :submit="() => items && action.run({ fromLocationId: from, toLocationId: to, items })"
  >
    <div class="grid grid-cols-2 gap-3">
      <SelectField v-model="from" large :label="$t('consoleStock.transfer.from')" :options="options" />
      <SelectField v-model="to" large :label="$t('consoleStock.transfer.to')" :options="targets" />
    </div>
    <VariantLines v-model="lines" :location-id="from" />
    <p role="status" class="text-sm text-warning">
      {{
        lacking.length > 0
          ? $t('consoleStock.transfer.lacking', { names: lacking.map(({ variant }) => variant.name).join(', ') })
          : ''
      }}
    </p>
  </FormDialog>
</template>
