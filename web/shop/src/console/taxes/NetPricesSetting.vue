<script setup lang="ts">
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useSession } from '@/account/useSession'
import ActionErrors from '@/ui/ActionErrors.vue'
import { useVatScheme } from './useVatScheme'

/** Chooses whether the buyer's tax replaces the seller's in prices that include tax. */
const { t } = useI18n()
const toast = useToast()
const { can } = useSession()
const { sameNetPrices, country, action, refresh } = useVatScheme()

async function save(value: boolean | 'indeterminate') {
  if (!(await action.run({ sameNetPrices: value === true }))) return
  await refresh()
  toast.add({ title: t('consoleTaxes.netPrices.saved'), icon: 'i-lucide-check' })
}
</script>

<template>
  <div class="mb-5 max-w-2xl space-y-1">
    <UCheckbox
      :model-value="sameNetPrices"
      :label="$t('consoleTaxes.netPrices.label')"
      :disabled="!country || !can('SETTINGS_WRITE')"
      @update:model-value="save"
    />
    <p class="pl-6 text-sm text-muted">{{ $t(`consoleTaxes.netPrices.${country ? 'help' : 'needsCountry'}`) }}</p>
    <ActionErrors domain="console" :errors="action.userErrors.value" :fault="action.fault.value" />
  </div>
</template>
