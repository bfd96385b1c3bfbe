<script setup lang="ts">
import { useI18n } from 'vue-i18n'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import { isZero } from '@/ui/money'
import { useFormat } from '@/ui/useFormat'
import ChoiceGroup from '../ChoiceGroup.vue'
import type { ShippingOption } from '../prices/useCharges'
import { useShippingText } from './useShippingText'

/** The shipping methods of a zone. */
defineProps<{ options: readonly ShippingOption[]; error?: string }>()
defineEmits<{ reload: [] }>()
const methodId = defineModel<string | null>({ required: true })

const { t } = useI18n()
const { money } = useFormat()
const { nameOf, estimateOf } = useShippingText()
const catalogLanguage = useCatalogLanguage()

function noteOf(option: ShippingOption) {
  if (!option.available) return t(`checkout.delivery.limits.${option.unavailableReason ?? 'OTHER'}`)
  const freeFrom =
    option.freeFrom &&
    !isZero(option.price.amount) &&
    t('checkout.delivery.freeFrom', { amount: money(option.freeFrom) })
  return [option.pickup && option.name && t('checkout.delivery.collect'), estimateOf(option), freeFrom]
    .filter(Boolean)
    .join(' · ')
}
</script>

<template>
  <section>
    <h2 class="text-xl font-semibold text-highlighted">{{ $t('checkout.delivery.legend') }}</h2>
    <ChoiceGroup :label="$t('checkout.delivery.legend')" :error="error">
      <label
        v-for="option in options"
        :key="option.id"
        :class="option.available ? 'cursor-pointer text-highlighted' : 'text-muted'"
      >
        <input
          v-model="methodId"
          type="radio"
          name="shippingMethod"
          :value="option.id"
          :disabled="!option.available"
          class="mt-0.5 size-5 shrink-0 accent-primary outline-none"
        />
        <span class="min-w-0 flex-1 [overflow-wrap:anywhere]">
          <span :lang="option.name ? catalogLanguage : undefined" class="block font-medium">{{ nameOf(option) }}</span>
          <span v-if="noteOf(option)" class="block text-sm text-muted">{{ noteOf(option) }}</span>
          <span v-if="option.description" :lang="catalogLanguage" class="block text-sm whitespace-pre-line text-muted">
            {{ option.description }}
          </span>
        </span>
        <span v-if="option.available" class="whitespace-nowrap">
          {{ isZero(option.price.amount) ? $t('checkout.free') : money(option.price) }}
        </span>
      </label>
    </ChoiceGroup>
    <!-- A carrier's rate can be missing for just a moment. -->
    <UButton
      v-if="error && !methodId"
      color="neutral"
      variant="outline"
      icon="i-lucide-rotate-cw"
      class="mt-3"
      @click="$emit('reload')"
    >
      {{ $t('checkout.delivery.reload') }}
    </UButton>
  </section>
</template>
