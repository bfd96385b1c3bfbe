<script setup lang="ts">
import { useId } from 'vue'

/** A list of labelled radio buttons. With an error, its form can focus it like a field. */
defineProps<{ label: string; error?: string }>()
const errorId = useId()
</script>

<template>
  <div
    role="radiogroup"
    :aria-label="label"
    :aria-invalid="Boolean(error)"
    :aria-describedby="error && errorId"
    :tabindex="error ? -1 : undefined"
    class="mt-4 divide-y divide-default overflow-hidden rounded-lg border border-accented *:flex *:items-start *:gap-3 *:px-4 *:py-3 *:-outline-offset-2 *:outline-primary *:has-checked:bg-elevated *:has-focus-visible:outline-2 empty:border-0 aria-invalid:border-error"
  >
    <slot />
  </div>
  <p v-if="error" :id="errorId" role="alert" class="mt-2 text-sm text-error">{{ error }}</p>
</template>
