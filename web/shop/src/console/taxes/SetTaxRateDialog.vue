<script setup lang="ts">
import { computed, ref, useId, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { homeCountry } from '@/checkout/address/countries'
import { useAction } from '@/graphql/useAction'
import { useShop } from '@/shop/useShop'
import { isZero } from '@/ui/money'
import SelectField from '@/ui/SelectField.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { readTaxRate, typedIn } from '../parts/forms/numbers'
import { usePercentText } from '../parts/values/usePercentText'
import { useTaxClasses } from '../products/useProducts'
import { SetTaxRateMutation } from './documents'
import { UNTAXED_CATEGORIES, formOf, isAdvanced, readPriority, toInput } from './taxRateForm'
import type { TaxRate } from './taxRateForm'
import { useTaxNames } from './useTaxNames'

/** Edits a tax rate, or adds one if `rate` is null. `country` is the list's filter. */
const props = defineProps<{ rate: TaxRate | null; country: string }>()
const emit = defineEmits<{ done: [title: string, warnings: readonly string[]] }>()
const { t, locale } = useI18n()
const { shop } = useShop()
const percentText = usePercentText()
const { countries, nameOf } = useTaxNames()
const action = useAction(SetTaxRateMutation)

const form = ref(formOf(props.rate))
if (!props.rate && props.country !== '*') form.value.countryCode = props.country || homeCountry(shop.value)
form.value.percent = typedIn(locale.value, form.value.percent)
const input = computed(() => toInput(form.value))
const percent = computed(() => readTaxRate(form.value.percent))
const isUntaxed = computed(() => percent.value !== null && isZero(percent.value))

const classList = useId()
const knownClasses = useTaxClasses()
const classes = computed(() => [...new Set(['standard', 'reduced-rate', ...knownClasses.value])])
const countryChoices = computed(() => [{ value: '', text: t('consoleTaxes.everyCountry') }, ...countries.value])
const categories = computed(() =>
  UNTAXED_CATEGORIES.map((value) => ({ value, text: t(`consoleTaxes.categories.${value}`) })),
)

const advanced = useTemplateRef('advanced')

async function confirm() {
  if (advanced.value && readPriority(form.value.priority) === null) advanced.value.open = true
  const saved = input.value && (await action.run({ ...input.value, id: props.rate?.id ?? null }))
  if (!saved) return
  const { resultingPercent, warnings } = saved
  emit(
    'done',
    resultingPercent
      ? t('consoleTaxes.set.result', { percent: percentText(resultingPercent) })
      : t('consoleTaxes.set.done'),
    warnings,
  )
}
</script>

<template>
  <FormDialog
    :title="rate ? $t('consoleTaxes.editOf', { rate: nameOf(rate) }) : $t('consoleTaxes.new')"
    :text="rate ? $t('consoleTaxes.set.editText') : $t('consoleTaxes.set.newText')"
    :confirm="$t('console.save')"
    :action="action"
    :submit="confirm"
  >
    <SelectField v-model="form.countryCode" :label="$t('consoleTaxes.country')" :options="countryChoices" />
    <UFormField :label="$t('consoleTaxes.taxClass')" :help="$t('consoleTaxes.help.taxClass')">
      <UInput v-model="form.taxClass" :list="classList" maxlength="100" class="w-full" autocomplete="off" />
      <datalist :id="classList">
        <option v-for="taxClass in classes" :key="taxClass" :value="taxClass" />
      </datalist>
    </UFormField>
    <div class="grid grid-cols-2 items-start gap-3">
      <UFormField
        :label="$t('consoleTaxes.percent')"
        required
        :error="form.percent && percent === null ? $t('consoleTaxes.wrongPercent') : undefined"
      >
        <UInput v-model="form.percent" required inputmode="decimal" class="w-full" autocomplete="off" />
      </UFormField>
      <UFormField :label="$t('consoleTaxes.name')" :help="$t('consoleTaxes.help.name')">
        <UInput v-model="form.name" maxlength="200" class="w-full" autocomplete="off" />
      </UFormField>
    </div>
    <template v-if="isUntaxed">
      <SelectField v-model="form.category" :label="$t('consoleTaxes.category')" :options="categories" />
      <UFormField
        v-if="form.category !== 'ZERO'"
        :label="$t('consoleTaxes.exemptionReason')"
        :required="form.category === 'EXEMPT'"
      >
        <UInput
          v-model="form.exemptionReason"
          :required="form.category === 'EXEMPT'"
          maxlength="200"
          class="w-full"
          autocomplete="off"
        />
      </UFormField>
    </template>
    <details ref="advanced" :open="rate !== null && isAdvanced(rate)">
      <summary class="w-fit cursor-pointer py-1 text-sm font-medium text-highlighted">
        {{ $t('consoleTaxes.advanced') }}
      </summary>
      <div class="mt-3 space-y-5">
        <UFormField :label="$t('consoleTaxes.region')" :help="$t('consoleTaxes.help.region')">
          <UInput v-model="form.regionCode" maxlength="100" class="w-full" autocomplete="off" />
        </UFormField>
        <UFormField :label="$t('consoleTaxes.postalCodes')" :help="$t('consoleTaxes.help.postalCodes')">
          <UTextarea v-model="form.postalCodes" :rows="2" class="w-full" />
        </UFormField>
        <UFormField :label="$t('consoleTaxes.cities')" :help="$t('consoleTaxes.help.cities')">
          <UTextarea v-model="form.cities" :rows="2" class="w-full" />
        </UFormField>
        <UFormField
          :label="$t('consoleTaxes.priority')"
          :help="$t('consoleTaxes.help.priority')"
          :error="readPriority(form.priority) === null ? $t('consoleTaxes.wrongPriority') : undefined"
        >
          <UInput v-model="form.priority" inputmode="numeric" class="w-24" autocomplete="off" />
        </UFormField>
        <UCheckbox v-model="form.taxesShipping" :label="$t('consoleTaxes.taxesShipping')" />
      </div>
    </details>
  </FormDialog>
</template>
