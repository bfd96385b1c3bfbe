<script setup lang="ts">
/** A quantity in a row. Focusing selects it, so that typing replaces it. */
defineProps<{ label: string; invalid: boolean }>()
const text = defineModel<string>({ required: true })
</script>

<template>
  <input
    v-model="text"
    inputmode="numeric"
    autocomplete="off"
    :aria-label="label"
    :aria-invalid="invalid"
    class="figures h-9 w-20 shrink-0 scroll-mb-24 rounded-md border border-accented bg-default px-2 text-right text-base text-highlighted aria-invalid:border-error aria-invalid:text-error md:text-sm"
    @focus="($event.target as HTMLInputElement).select()"
  />
</template>
