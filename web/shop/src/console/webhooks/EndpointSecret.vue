<script setup lang="ts">
import SecretDialog from '../parts/dialogs/SecretDialog.vue'

/** Shows the signing secret of a webhook or an app. */
defineProps<{ texts: 'consoleWebhooks' | 'consoleApps'; secret: string | null }>()
</script>

<template>
  <SecretDialog
    :title="$t(`${texts}.secret.title`)"
    :text="$t(`${texts}.secret.text`)"
    :lost="$t(`${texts}.secret.lost`)"
    :secret="secret"
  />
</template>
