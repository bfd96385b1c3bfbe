<script setup lang="ts">
import { ref } from 'vue'
import { useSession } from '@/account/useSession'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { useVatScheme } from './useVatScheme'
import type { VatScheme } from './useVatScheme'
import VatSchemeChoice from './VatSchemeChoice.vue'

/** States the VAT scheme of a seller in the EU, and changes it. */
const { can } = useSession()
const { current, country, isInUnion, action, save } = useVatScheme()
/** Undefined while the dialog is closed. */
const chosen = ref<VatScheme>()

async function confirm() {
  if (chosen.value && (await save(chosen.value))) chosen.value = undefined
}
</script>

<template>
  <div v-if="isInUnion" class="mb-5 flex flex-wrap items-center gap-x-3 gap-y-1 text-sm">
    <p id="vat-scheme">
      {{ $t('consoleTaxes.scheme.title') }}:
      <span class="font-medium text-highlighted">{{ $t(`consoleTaxes.scheme.${current}`) }}</span>
    </p>
    <SecondaryButton v-if="can('SETTINGS_WRITE')" size="sm" aria-describedby="vat-scheme" @click="chosen = current">
      {{ $t('consoleTaxes.scheme.change') }}
    </SecondaryButton>
    <FormDialog
      v-if="chosen"
      :title="$t('consoleTaxes.scheme.changeTitle')"
      :text="$t('consoleTaxes.scheme.changeText')"
      :confirm="$t('console.save')"
      :action="action"
      :submit="confirm"
      @close="chosen = undefined"
    >
      <VatSchemeChoice v-model="chosen" :country="country" />
    </FormDialog>
  </div>
</template>
