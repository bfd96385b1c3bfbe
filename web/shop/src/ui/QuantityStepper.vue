<script setup lang="ts">
import PlainButton from './PlainButton.vue'

/** A quantity field with plus and minus buttons. Its maximum is the server's limit for a cart line. */
const props = withDefaults(defineProps<{ label: string; max?: number; size?: 'md' | 'xl' }>(), { max: 999, size: 'md' })
const quantity = defineModel<number>({ required: true })

const choose = (wanted: number) => (quantity.value = Math.min(Math.max(Math.trunc(wanted), 1), props.max))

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
      :disabled="quantity <= 1"
      @click="choose(quantity - 1)"
    />
    <input
      type="number"
      inputmode="numeric"
      min="1"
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
