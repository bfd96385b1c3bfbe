<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import SelectField from '@/ui/SelectField.vue'
import TextField from '@/ui/TextField.vue'
import TextAreaField from '../parts/forms/TextAreaField.vue'
import { useFields } from '../parts/forms/useFields'
import type { Settings, SettingsForm } from './settingsForm'

/** `saved` says whether invoices are issued now; edits in the form do not count yet. */
const props = defineProps<{ saved: Settings['invoices'] }>()
const form = defineModel<SettingsForm>('form', { required: true })
const field = useFields(form, 'consoleSettings.fields', 'consoleSettings.help')
const { t } = useI18n()

const timings = computed(() =>
  ['CONFIRMATION', 'SHIPMENT', 'NEVER'].map((value) => ({ value, text: t(`consoleSettings.timings.${value}`) })),
)
const state = computed(() => {
  const { active, timing, missingSellerFields } = props.saved
  if (active) return t('consoleSettings.invoices.active')
  if (timing === 'NEVER') return t('consoleSettings.invoices.off')
  return t('consoleSettings.invoices.missing', {
    fields: missingSellerFields.map((name) => t(`consoleSettings.fields.${name}`)).join(', '),
  })
})
</script>

<template>
  <p class="border-l-2 py-1 pl-4 text-sm" :class="saved.active ? 'border-primary' : 'border-warning'">
    {{ state }}
    <RouterLink to="/console/settings/general#seller" class="text-primary underline">
      {{ $t('consoleSettings.invoices.seller') }}
    </RouterLink>
  </p>
  <UFormField name="invoices.timing">
    <SelectField
      v-model="form['invoices.timing']"
      :label="$t('consoleSettings.fields.timing')"
      :options="timings"
      large
    />
  </UFormField>
  <div class="grid gap-5 sm:grid-cols-2">
    <TextField v-bind="field('invoices.invoicePrefix')" />
    <TextField v-bind="field('invoices.creditNotePrefix')" />
  </div>
  <TextAreaField v-bind="field('invoices.footer')" :rows="3" />
</template>
