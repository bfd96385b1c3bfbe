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

const { locations, options, hasSeveral } = useLocations()
const action = useAction(CreateIncomingStockMutation)
const [locationId, expectedOn, lines] = [ref(locations.value[0]?.id ?? ''), ref(''), ref<Line[]>([])]
const items = computed(() => itemsOf(lines.value))
</script>

<template>
  <FormDialog
    width="2xl"
    :title="$t('consoleStock.deliveries.add')"
    :text="$t('consoleStock.deliveries.text')"
    :confirm="$t('console.save')"
    :success="$t('consoleStock.change.done')"
    :disabled="!items"
    :action="action"
    :submit="() => items && action.run({ locationId: locationId || null, expectedOn, items })"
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
