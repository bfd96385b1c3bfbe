<script setup lang="ts">
import OutcomeTag from '../parts/values/OutcomeTag.vue'

/** Whether an unsent event is still being retried. */
defineProps<{ failed: boolean }>()
</script>

<template>
  <OutcomeTag
    :text="failed ? $t('consoleMessages.outbox.failed') : $t('consoleMessages.outbox.waiting')"
    :icon="failed ? 'i-lucide-circle-x' : 'i-lucide-clock'"
    :tone="failed ? 'bad' : 'busy'"
  />
</template>
