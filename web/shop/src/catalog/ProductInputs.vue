<script setup lang="ts">
import { computed, nextTick, reactive, ref, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { withSurcharges } from '@/cart/surcharges'
import FieldControl from '@/fields/FieldControl.vue'
import { fieldProblem } from '@/fields/fieldValue'
import { useFormat } from '@/ui/useFormat'
import type { Money } from '@/ui/useFormat'
import type { Product } from './useProduct'

type Input = Product['inputs'][number]

/** The inputs that a shopper fills in, and the unit price with their surcharges. */
const props = defineProps<{ inputs: readonly Input[]; price: Money }>()
const { t } = useI18n()
const { money } = useFormat()
const root = useTemplateRef('root')
const values = reactive(new Map<string, string>())
const showsProblems = ref(false)

const valueOf = ({ key }: Input) => values.get(key)?.trim() ?? ''
const filled = computed(() => props.inputs.filter(valueOf))
const unitPrice = computed(() => withSurcharges(props.price, filled.value))

function problemOf(input: Input) {
  const value = valueOf(input)
  const currency = props.price.currencyCode
  if (value && input.surcharge && input.surcharge.currencyCode !== currency)
    return t('catalog.price.notIn', { currency })
  if (value && input.key === 'recipient_email' && !/^[^\s@]+@[^\s@]+\.[^\s@]+$/.test(value))
    return t('checkout.inputs.email')
  return fieldProblem(input, value)
}

function hintOf(input: Input) {
  const { required, surcharge, maxLength, type } = input
  const length = maxLength && `${[...valueOf(input)].length}/${maxLength}`
  return [!required && type !== 'BOOLEAN' && t('ui.optional'), surcharge && `+${money(surcharge)}`, length]
    .filter(Boolean)
    .join(' · ')
}

/** Returns the line's metadata, or else moves the focus to the first problem. */
async function validate() {
  showsProblems.value = props.inputs.some(problemOf)
  if (!showsProblems.value) return filled.value.map((input) => ({ key: input.key, value: valueOf(input) }))
  await nextTick()
  root.value?.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus()
  return undefined
}

defineExpose({ validate, unitPrice })
</script>

<template>
  <div ref="root" class="mb-5 space-y-4 **:scroll-my-28">
    <FieldControl
      v-for="input in inputs"
      :key="input.key"
      :model-value="values.get(input.key) ?? ''"
      :field="input"
      :hint="hintOf(input)"
      :error="showsProblems ? problemOf(input) : undefined"
      @update:model-value="values.set(input.key, $event)"
    />
    <p v-if="inputs.some(({ surcharge }) => surcharge)" aria-live="polite" class="font-medium text-highlighted">
      {{ $t('checkout.inputs.price', { price: money(unitPrice) }) }}
    </p>
  </div>
</template>
