<script setup lang="ts">
/** A native select, which works best on a phone. In a row of filters, only screen readers get its label. */
defineProps<{
  label: string
  options: readonly { value: string; text: string; lang?: string }[]
  labelHidden?: boolean
  large?: boolean
}>()
const value = defineModel<string>({ required: true })
</script>

<template>
  <label class="block">
    <span :class="labelHidden ? 'sr-only' : 'mb-1 block text-sm font-medium text-default'">{{ label }}</span>
    <select
      v-model="value"
      class="w-full truncate rounded-md border border-accented bg-default text-highlighted"
      :class="large ? 'h-9 px-3 text-base md:text-sm' : 'h-8 px-2.5 text-sm'"
    >
      <option v-for="option in options" :key="option.value" :value="option.value" :lang="option.lang">
        {{ option.text }}
      </option>
    </select>
  </label>
</template>
