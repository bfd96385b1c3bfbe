<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { VatScheme } from './useVatScheme'

/** Asks which VAT consumers in other EU states pay. The home rates need the seller's `country`. */
const props = defineProps<{ country: string }>()
const scheme = defineModel<VatScheme>()
const { t } = useI18n()

const items = computed(() =>
  (['home', 'destination'] as const).map((value) => {
    const disabled = value === 'home' && !props.country
    return {
      value,
      disabled,
      label: t(`consoleTaxes.scheme.${value}`),
      description: t(`consoleTaxes.scheme.help.${disabled ? 'noCountry' : value}`),
    }
  }),
)
</script>

<template>
  <URadioGroup v-model="scheme" :legend="$t('consoleTaxes.scheme.title')" :items="items" />
</template>
