<script setup lang="ts">
import { ref, watchEffect } from 'vue'

/** A hint about a field's text, shown once the typing pauses. It never blocks the form. */
const props = defineProps<{ typed: string }>()
const PAUSE_MS = 800
const isDue = ref(false)
const isDismissed = ref(false)

watchEffect((onCleanup) => {
  const timer = props.typed ? setTimeout(() => (isDue.value = true), PAUSE_MS) : undefined
  onCleanup(() => clearTimeout(timer))
})
</script>

<template>
  <p
    v-if="isDue && !isDismissed"
    role="alert"
    class="-mt-2 flex items-center justify-between gap-3 text-sm wrap-anywhere text-warning"
  >
    <slot />
    <UButton color="neutral" variant="outline" size="sm" class="shrink-0" @click="isDismissed = true">
      {{ $t('checkout.hints.dismiss') }}
    </UButton>
  </p>
</template>
