<script setup lang="ts">
import { useTemplateRef, watch } from 'vue'

/** Chooses a CSV or xlsx file. Clear it after a failed import: a browser cannot read a file again once it was corrected on disk. */
const file = defineModel<File | undefined>({ required: true })
const input = useTemplateRef('input')

watch(file, (chosen) => {
  if (!chosen && input.value) input.value.value = ''
})
</script>

<template>
  <label class="block text-sm">
    <span class="mb-1 block font-medium text-default">{{ $t('consoleTaxes.import.file') }}</span>
    <input
      ref="input"
      type="file"
      accept=".csv,.tsv,.txt,.xlsx"
      class="w-full file:mr-3 file:rounded-md file:border file:border-accented file:px-2.5 file:py-1.5 file:text-highlighted"
      @change="file = input?.files?.[0]"
    />
  </label>
</template>
