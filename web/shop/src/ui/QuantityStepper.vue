<script setup lang="ts">
import { computed } from 'vue'
import PlainButton from './PlainButton.vue'
import { allowedQuantity } from './quantities'
import type { QuantityRule } from './quantities'

/** A quantity field with plus and minus buttons. */
const props = withDefaults(defineProps<{ label: string; rule?: Partial<QuantityRule> | null; size?: 'md' | 'xl' }>(), {
  rule: null,
  size: 'md',
})
const quantity = defineModel<number>({ required: true })

const min = computed(() => allowedQuantity(0, props.rule))
const max = computed(() => allowedQuantity(Infinity, props.rule))
const step = computed(() => props.rule?.step ?? 1)
const choose = (wanted: number) => (quantity.value = allowedQuantity(wanted, props.rule))

/** An empty field is not a quantity yet. Otherwise the field always shows the model's value. */
function typed(event: Event) {
  const field = event.target as HTMLInputElement
  if (field.valueAsNumber) choose(field.valueAsNumber)
  field.value = String(quantity.value)
}
</script>

<template>
  <div
    class="flex w-32 items-center rounded-md border border-accented bg-default outline-offset-3 outline-primary has-[input:focus-visible]:outline-2"
    :class="size === 'xl' ? 'text-base' : 'text-sm'"
  >
    <PlainButton
      variant="ghost"
      icon="i-lucide-minus"
      :size="size"
      :aria-label="$t('ui.fewer')"
      :disabled="quantity <= min"
      @click="choose(quantity - step)"
    />
    <input
      type="number"
      inputmode="numeric"
      :min="min"
      :step="step"
      :max="max"
      :value="quantity"
      :aria-label="label"
      class="min-w-0 grow appearance-none self-stretch bg-transparent text-center text-highlighted outline-none [-moz-appearance:textfield] [&::-webkit-inner-spin-button]:appearance-none"
      @change="typed"
    />
    <PlainButton
      variant="ghost"
      icon="i-lucide-plus"
      :size="size"
      :aria-label="$t('ui.more')"
      :disabled="quantity >= max"
      @click="choose(quantity + 1)"
    />
  </div>
</template>
