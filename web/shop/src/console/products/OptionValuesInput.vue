<script setup lang="ts">
import { endsValue, splitValues } from './variants'

/** The values of an option, typed or pasted as a list. */
const values = defineModel<string[]>({ required: true })

/** The tags input adds its text as one value, on Enter and on blur. */
function update(all: string[]) {
  values.value = [...new Set(all.flatMap((value) => (values.value.includes(value) ? value : splitValues(value))))]
}

function take(input: HTMLInputElement, text: string) {
  values.value = [...new Set([...values.value, ...splitValues(text)])]
  input.value = ''
}

function type(event: InputEvent) {
  const input = event.target as HTMLInputElement
  if (!event.isComposing && endsValue(input.value)) take(input, input.value)
}

// The field itself would turn the line breaks of a spreadsheet column into spaces.
function paste(event: ClipboardEvent) {
  const input = event.target as HTMLInputElement
  const [before, after] = [input.value.slice(0, input.selectionStart ?? 0), input.value.slice(input.selectionEnd ?? 0)]
  take(input, before + (event.clipboardData?.getData('text') ?? '') + after)
}
</script>

<template>
  <UInputTags
    :model-value="values"
    :delimiter="'\n'"
    add-on-blur
    class="w-full"
    :ui="{ input: 'focus:shadow-[0_2px_0_var(--ui-primary)]' }"
    @update:model-value="update"
    @input="type"
    @paste.prevent="paste"
  />
</template>
