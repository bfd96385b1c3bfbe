<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import SelectField from '@/ui/SelectField.vue'
import { useFormat } from '@/ui/useFormat'
import { serviceOf } from './useQuotes'
import type { Services } from './useQuotes'

/** Chooses a label's service, and shows its price. Renders nothing without services or a choice. */
const props = defineProps<{ label: string; services?: Services | null; loading: boolean }>()
const chosenId = defineModel<string>()
const { t } = useI18n()
const { money } = useFormat()

const value = computed(() => chosenId.value || (serviceOf(props.services)?.id ?? ''))
const options = computed(() => {
  const offered = (props.services ?? []).map(({ id, name, price }) => ({
    value: id,
    text: `${props.loading ? '…' : price ? money(price) : t('consoleLabels.price.none')} · ${name}`,
  }))
  if (offered.some((option) => option.value === value.value)) return offered
  // A choice that a new quote lacks is never replaced unnoticed.
  const text = value.value ? t('consoleLabels.service.gone', { id: value.value }) : t('consoleLabels.service.automatic')
  return [{ value: value.value, text }, ...offered]
})
</script>

<template>
  <SelectField
    v-if="services?.length || chosenId"
    :model-value="value"
    :label="label"
    :options="options"
    @update:model-value="chosenId = $event"
  />
</template>
