<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import SelectField from '@/ui/SelectField.vue'
import TextField from '@/ui/TextField.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { DATE_FIELD, itemsOf } from './count'
import type { Line } from './count'
import { CreateIncomingStockMutation } from './documents'
import { useLocations } from './useLocations'
import VariantLines from './VariantLines.vue'

const emit = defineEmits<{ done: []; close: [] }>()
const { locations, options, hasSeveral } = useLocations()
const { run, pending, userErrors, fault } = useAction(CreateIncomingStockMutation)
const [locationId, expectedOn, lines] = [ref(locations.value[0]?.id ?? ''), ref(''), ref<Line[]>([])]
const items = computed(() => itemsOf(lines.value))

async function create() {
  if (
    items.value &&
    (await run({ locationId: locationId.value || null, expectedOn: expectedOn.value, items: items.value }))
  )
    emit('done')
}
</script>

<template>
  <FormDialog
    open
    wide
    :title="$t('consoleStock.deliveries.add')"
    :text="$t('consoleStock.deliveries.text')"
    :confirm="$t('console.save')"
    :disabled="!items"
    :pending="pending"
    :errors="userErrors"
    :fault="fault"
    @update:open="emit('close')"
    @confirm="create"
  >
    <div class="grid gap-3 sm:grid-cols-2">
      <TextField v-model="expectedOn" v-bind="DATE_FIELD" :label="$t('consoleStock.deliveries.date')" />
      <SelectField
        v-if="hasSeveral"
        v-model="locationId"
        large
        :label="$t('consoleStock.location')"
        :options="options"
      />
    </div>
    <VariantLines v-model="lines" :location-id="locationId" />
  </FormDialog>
</template>
