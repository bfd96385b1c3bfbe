<script setup lang="ts">
import SecretDialog from '../parts/dialogs/SecretDialog.vue'

defineProps<{ secret: string | null }>()
const emit = defineEmits<{ close: [] }>()
</script>

<template>
  <SecretDialog
    :title="$t('consoleApps.secret.title')"
    :text="$t('consoleApps.secret.text')"
    :lost="$t('consoleApps.secret.lost')"
    :secret="secret"
    @close="emit('close')"
  />
</template>
