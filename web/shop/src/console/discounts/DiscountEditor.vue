<script setup lang="ts">
import { computed, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { onBeforeRouteLeave, useRouter } from 'vue-router'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useShop } from '@/shop/useShop'
import ActionErrors from '@/ui/ActionErrors.vue'
import FieldForm from '@/ui/FieldForm.vue'
import TextField from '@/ui/TextField.vue'
import QuietButton from '../parts/buttons/QuietButton.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import { useProblemTexts } from '../parts/forms/problems'
import { useFields } from '../parts/forms/useFields'
import MissingRateNotice from '../priceLists/MissingRateNotice.vue'
import FormSection from '../products/FormSection.vue'
import { stateOf } from '../products/useProductRules'
import CountriesField from '../settings/CountriesField.vue'
import { METHODS, problemsOf, randomCode, selectedCount } from './discountForm'
import type { Discount } from './discountForm'
import DiscountSummary from './DiscountSummary.vue'
import DiscountValue from './DiscountValue.vue'
import { useDiscountEditor } from './useDiscountEditor'

/** The form of a discount, or of a new one. Give it a new key for another discount. */
const props = defineProps<{ discount?: Discount }>()
const { t } = useI18n()
const router = useRouter()
const toast = useToast()
const { shop } = useShop()
const translate = useProblemTexts('consoleDiscounts')
const { form, isDirty, save, pending, errors, fault } = useDiscountEditor(() => props.discount)
const field = useFields(form, 'consoleDiscounts.fields', 'consoleDiscounts.help')
const advanced = useTemplateRef('advanced')

const state = computed(() => {
  const [selection, buys] = [form.value, form.value.buys].map((chosen) => [chosen.scope, selectedCount(chosen)])
  return stateOf({ ...form.value, selection, buys })
})
const methods = computed(() =>
  METHODS.map((value) => ({
    value,
    label: t(`consoleDiscounts.methods.${value}`),
    description: t(`consoleDiscounts.help.${value}`),
  })),
)

function rules() {
  const problems = problemsOf(form.value, props.discount?.usageCount)
  if (advanced.value && problems.some(({ name }) => name === 'priority')) advanced.value.open = true
  return translate(problems)
}

async function submit() {
  const id = await save()
  if (!id) return
  toast.add({ title: t('consoleDiscounts.saved'), icon: 'i-lucide-check' })
  if (!props.discount) await router.replace({ name: 'console-discount', params: { id } })
}

onBeforeRouteLeave(() => !isDirty.value || window.confirm(t('consoleProducts.leave')))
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
    <div class="grid items-start gap-x-12 gap-y-6 xl:grid-cols-[minmax(0,42rem)_20rem]">
      <div class="min-w-0 space-y-6">
        <FormSection :title="$t('consoleDiscounts.sections.general')">
          <URadioGroup
            v-if="!discount"
            v-model="form.method"
            :legend="$t('consoleDiscounts.fields.method')"
            :items="methods"
          />
          <UFormField
            v-if="form.method === 'code'"
            name="code"
            :label="$t('consoleDiscounts.fields.code')"
            :help="$t('consoleDiscounts.help.letterCase')"
          >
            <div class="flex gap-2">
              <UInput
                v-model="form.code"
                size="lg"
                class="min-w-0 flex-1"
                autocomplete="off"
                autocapitalize="characters"
                spellcheck="false"
              />
              <SecondaryButton @click="form.code = randomCode()">
                {{ $t('consoleDiscounts.randomCode') }}
              </SecondaryButton>
            </div>
          </UFormField>
          <TextField v-bind="field('name')" optional autocomplete="off" />
        </FormSection>
        <DiscountValue v-model:form="form" />
        <template v-if="form.kind === 'amount' || form.minSubtotal">
          <p
            v-if="form.method === 'automatic' && form.currencyCode !== shop.currency"
            class="border-l-2 border-warning pl-3 text-sm"
          >
            {{ $t('consoleDiscounts.help.oneCurrency', { currency: form.currencyCode }) }}
          </p>
          <MissingRateNotice v-else />
        </template>
        <FormSection :title="$t('consoleDiscounts.sections.minimums')">
          <div class="grid gap-4 sm:grid-cols-2">
            <TextField
              v-bind="field('minSubtotal')"
              :label="$t('consoleDiscounts.fields.minSubtotal', { currency: form.currencyCode })"
              optional
              inputmode="decimal"
              autocomplete="off"
            />
            <TextField v-bind="field('minQuantity')" optional inputmode="numeric" autocomplete="off" />
          </div>
          <p v-if="form.scope === 'some'" class="text-sm text-muted">{{ $t('consoleDiscounts.help.minimums') }}</p>
        </FormSection>
        <FormSection :title="$t('consoleDiscounts.sections.dates')">
          <div class="grid gap-4 sm:grid-cols-2">
            <TextField v-bind="field('startsOn')" type="date" optional />
            <TextField v-bind="field('endsOn')" type="date" optional />
          </div>
          <p class="text-sm text-muted">{{ $t('consoleDiscounts.help.dates', { zone: shop.timeZone }) }}</p>
        </FormSection>
        <FormSection :title="$t('consoleDiscounts.sections.limits')">
          <div class="grid gap-4 sm:grid-cols-2">
            <TextField v-bind="field('usageLimit')" optional inputmode="numeric" autocomplete="off" />
            <TextField v-bind="field('perCustomerLimit')" optional inputmode="numeric" autocomplete="off" />
          </div>
          <CountriesField v-model="form.countryCodes" name="countryCodes" />
        </FormSection>
        <FormSection :title="$t('consoleDiscounts.sections.combinations')">
          <UCheckbox
            v-model="form.combinable"
            :label="$t('consoleDiscounts.fields.combinable')"
            :description="$t('consoleDiscounts.help.combinable')"
          />
          <UCheckbox
            v-model="form.excludeSaleItems"
            :label="$t('consoleDiscounts.fields.excludeSaleItems')"
            :description="$t('consoleDiscounts.help.excludeSaleItems')"
          />
          <details ref="advanced">
            <summary class="w-fit cursor-pointer py-1 text-sm font-medium text-highlighted">
              {{ $t('consoleDiscounts.advanced') }}
            </summary>
            <div class="mt-3 max-w-sm">
              <TextField v-bind="field('priority')" autocomplete="off" />
            </div>
          </details>
        </FormSection>
      </div>
      <DiscountSummary :form="form" class="xl:sticky xl:top-6" />
    </div>
    <div class="sticky bottom-0 z-10 space-y-3 border-t border-default bg-default py-3">
      <ActionErrors domain="console" :errors="errors.general" :fault="fault" />
      <div class="flex gap-3">
        <UButton type="submit" :loading="pending">{{ $t('console.save') }}</UButton>
        <QuietButton :to="{ name: 'console-discounts' }">
          {{ $t('console.cancel') }}
        </QuietButton>
      </div>
    </div>
  </FieldForm>
</template>
