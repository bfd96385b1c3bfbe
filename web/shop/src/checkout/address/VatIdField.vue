<script setup lang="ts">
import { computed, watchEffect } from 'vue'
import { isZero } from '@/ui/money'
import { isReverseCharge } from '../prices/breakdown'
import type { Charges } from '../prices/useCharges'
import { useVatId } from './useVatId'

/** A business buyer's VAT ID, with its effect on the quote. `unchecked` is true while the cart has another ID than the field. */
const props = defineProps<{ cartId: string; charges?: Charges | null }>()
const unchecked = defineModel<boolean>('unchecked', { required: true })
const { typed, stored, check, pending, isUnchecked, refusal } = useVatId(() => props.cartId)
watchEffect(() => (unchecked.value = isUnchecked.value))

const outcome = computed(() => {
  if (!stored.value || unchecked.value || !props.charges) return undefined
  // A checkout repeats a failed check, so the quote can be newer than the stored result.
  if (isReverseCharge(props.charges))
    return props.charges.taxLines.every(({ percent }) => isZero(percent)) ? 'exempt' : 'partly'
  return stored.value.verified ? 'taxed' : 'unanswered'
})
</script>

<template>
  <div>
    <UFormField
      name="vatId"
      :label="$t('checkout.vatId.label')"
      :hint="$t('ui.optional')"
      :description="$t('checkout.vatId.help')"
      :error="refusal"
    >
      <div class="flex gap-2">
        <UInput
          v-model="typed"
          size="lg"
          class="grow"
          maxlength="30"
          autocomplete="off"
          :spellcheck="false"
          @keydown.enter="check"
          @change="typed.trim() || check()"
        />
        <UButton color="neutral" variant="outline" size="lg" :loading="pending" @click="check">
          {{ $t('checkout.vatId.check') }}
        </UButton>
      </div>
    </UFormField>
    <p role="status" class="mt-2 text-sm" :class="outcome === 'unanswered' ? 'text-warning' : 'text-muted'">
      {{ outcome && $t(`checkout.vatId.${outcome}`) }}
    </p>
  </div>
</template>
