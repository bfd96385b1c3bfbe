<script setup lang="ts">
import { computed, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { useToast } from '@nuxt/ui/composables/useToast'
import ActionErrors from '@/ui/ActionErrors.vue'
import FieldForm from '@/ui/FieldForm.vue'
import SelectField from '@/ui/SelectField.vue'
import TextField from '@/ui/TextField.vue'
import QuietButton from '../parts/buttons/QuietButton.vue'
import { useProblemTexts } from '../parts/forms/problems'
import { useLeaveWarning } from '../parts/forms/useLeaveWarning'
import { stateOf } from '../products/useProductRules'
import { useCurrencies } from '../products/useProducts'
import FixedPrices from './FixedPrices.vue'
import ListConditions from './ListConditions.vue'
import { isReduction, problemsOf } from './priceListForm'
import type { PriceList, Purpose } from './priceListForm'
import PriceRule from './PriceRule.vue'
import { usePriceListEditor } from './usePriceListEditor'

/** The form of a price list, or of a new one. Give it a new key for another list. */
const props = defineProps<{ list?: PriceList; original?: PriceList; purpose?: Purpose }>()
const { t, locale } = useI18n()
const router = useRouter()
const toast = useToast()
const { currencies } = useCurrencies()
const translate = useProblemTexts('consolePriceLists')
const { form, isDirty, save, pending, errors, fault } = usePriceListEditor(props)
const fields = useTemplateRef('fields')
useLeaveWarning(() => isDirty.value)

const state = computed(() =>
  stateOf({
    ...form.value,
    ...Object.fromEntries(form.value.prices.map(({ productId, amount }) => [`price-${productId}`, amount])),
  }),
)
const currencyOptions = computed(() => {
  const names = new Intl.DisplayNames(locale.value, { type: 'currency' })
  const codes = [...new Set([...currencies.value, form.value.currencyCode])].sort()
  return codes.map((value) => ({
    value,
    text: value ? `${value} · ${names.of(value)}` : t('consoleSettings.countries.choose'),
  }))
})

function rules() {
  // A date without its time has an empty value, which would start a sale now or never end it.
  const incomplete = [...(fields.value?.querySelectorAll('input') ?? [])].filter(({ validity }) => validity.badInput)
  return translate([
    ...incomplete.map(({ name }) => ({ name, problem: 'time' })),
    ...problemsOf(form.value, props.purpose),
  ])
}

async function submit() {
  const id = await save()
  if (!id) return
  toast.add({ title: t('consolePriceLists.saved'), icon: 'i-lucide-check' })
  if (!props.list) await router.replace({ name: 'console-price-list', params: { id } })
}
</script>

<template>
  <FieldForm
    :state="state"
    domain="console"
    :errors="errors.atFields"
    :rules="rules"
    class="**:scroll-mb-20"
    @submit="submit"
  >
    <div ref="fields" class="max-w-2xl space-y-6">
      <div class="grid items-start gap-4 sm:grid-cols-2">
        <TextField
          v-model="form.name"
          name="name"
          :label="$t('consolePriceLists.fields.name')"
          :help="$t('consolePriceLists.help.name')"
          autocomplete="off"
        />
        <UFormField
          name="currencyCode"
          :help="isReduction(form) && form.allCurrencies ? undefined : $t('consolePriceLists.help.currencyCode')"
        >
          <fieldset :disabled="Boolean(list)" class="min-w-0 disabled:opacity-75">
            <SelectField
              v-model="form.currencyCode"
              :label="$t('consoleProducts.currency')"
              :options="currencyOptions"
              large
            />
          </fieldset>
        </UFormField>
      </div>
      <template v-if="form.currencyCode">
        <PriceRule v-model:form="form" />
        <ListConditions v-model:form="form" :purpose="purpose" />
        <FixedPrices v-model:form="form" :list="list" />
      </template>
    </div>
    <div class="sticky bottom-0 z-10 space-y-3 border-t border-default bg-default py-3">
      <ActionErrors domain="console" :errors="errors.general" :fault="fault" />
      <div class="flex gap-3">
        <UButton type="submit" :loading="pending">{{ $t('console.save') }}</UButton>
        <QuietButton :to="{ name: 'console-price-lists' }">
          {{ $t('console.cancel') }}
        </QuietButton>
      </div>
    </div>
  </FieldForm>
</template>
