<script setup lang="ts">
import SecretDialog from '../parts/dialogs/SecretDialog.vue'

defineProps<{ secret: string | null }>()
const emit = defineEmits<{ close: [] }>()
</script>

<template>
  <SecretDialog
    :title="$t('consoleWebhooks.secret.title')"
    :text="$t('consoleWebhooks.secret.text')"
    :lost="$t('consoleWebhooks.secret.lost')"
    :secret="secret"
    @close="emit('close')"
  />
</template>
