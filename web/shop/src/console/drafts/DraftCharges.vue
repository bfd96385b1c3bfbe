<script setup lang="ts">
import { computed, toRefs } from 'vue'
import { useI18n } from 'vue-i18n'
import PriceBreakdown from '@/checkout/prices/PriceBreakdown.vue'
import { useShippingText } from '@/checkout/shipping/useShippingText'
import FaultNotice from '@/ui/FaultNotice.vue'
import { isZero } from '@/ui/money'
import SelectField from '@/ui/SelectField.vue'
import TextField from '@/ui/TextField.vue'
import { useFormat } from '@/ui/useFormat'
import { typedIn } from '../parts/forms/numbers'
import { useFields } from '../parts/forms/useFields'
import SectionHead from '../parts/layout/SectionHead.vue'
import type { DraftFormState } from './useDraftForm'
import type { Preview } from './useDrafts'

/** A draft's discounts, currency and shipping, and the totals that follow. */
const props = defineProps<{ editor: DraftFormState; preview: Preview }>()
const { form, currency, currencies } = toRefs(props.editor)
const field = useFields(form, 'consoleDrafts')
const { t, locale } = useI18n()
const { money, currencySymbol } = useFormat()
const { nameOf } = useShippingText()

const kinds = computed(() => [
  { value: 'percent', text: '%' },
  { value: 'amount', text: currencySymbol(currency.value) },
])
const methods = computed(() => [
  { value: '', text: t('consoleDrafts.defaultMethod') },
  ...props.preview.methods.map((method) => ({
    value: method.id,
    text: `${nameOf(method)} · ${isZero(method.price.amount) ? t('checkout.free') : money(method.price)}`,
  })),
])
</script>

<template>
  <section>
    <SectionHead :title="$t('consoleDrafts.charges')" />
    <div class="mb-5 grid grid-cols-2 items-start gap-4 border-b border-default pb-6">
      <div class="space-y-3" :class="{ 'col-span-2': currencies.length < 2 }">
        <UFormField name="discountCodes" :label="$t('consoleDrafts.codes')">
          <UInputTags
            v-model="form.discountCodes"
            :max="5"
            add-on-blur
            add-on-paste
            size="lg"
            class="w-full"
            :ui="{ input: 'focus:shadow-[0_2px_0_var(--ui-primary)]' }"
          />
        </UFormField>
        <UCheckbox v-model="form.automaticDiscounts" :label="$t('consoleDrafts.automatic')" />
      </div>
      <SelectField
        v-if="currencies.length > 1"
        :model-value="currency"
        :label="$t('consoleDrafts.currency')"
        :options="currencies.map((value) => ({ value, text: value }))"
        large
        @update:model-value="form.currencyCode = $event"
      />
      <div class="grid grid-cols-[minmax(0,1fr)_auto] gap-2">
        <TextField v-bind="field('discount')" inputmode="decimal" />
        <SelectField
          v-model="form.discountKind"
          :label="$t('consoleDrafts.discountKind')"
          :options="kinds"
          label-hidden
          large
          class="mt-6"
        />
      </div>
      <TextField v-bind="field('discountName')" :placeholder="$t('consoleDrafts.discountHint')" maxlength="100" />
      <SelectField
        v-if="preview.prices?.requiresShipping !== false"
        v-model="form.shippingMethodId"
        :label="$t('consoleDrafts.method')"
        :options="methods"
        large
      />
      <TextField
        v-if="preview.prices?.requiresShipping !== false || form.shippingPrice"
        v-bind="field('shippingPrice')"
        :placeholder="typedIn(locale, preview.prices?.shippingTotal.amount)"
        inputmode="decimal"
      />
    </div>
    <p v-if="!editor.terms" class="text-sm text-muted">{{ $t('consoleDrafts.noTotal') }}</p>
    <FaultNotice v-else-if="preview.fault" :fault="preview.fault" @retry="preview.refresh" />
    <PriceBreakdown v-else-if="preview.prices" :prices="preview.prices" :busy="preview.isBusy" />
    <USkeleton v-else-if="preview.isBusy" class="h-24 w-full" aria-hidden="true" />
  </section>
</template>
