<script setup lang="ts">
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { ReplayFailedWebhookDeliveriesMutation } from './documents'

const props = defineProps<{ webhookId: string }>()
const { t } = useI18n()
const toast = useToast()
const action = useAction(ReplayFailedWebhookDeliveriesMutation)

async function confirm() {
  const replayed = await action.run({ webhookId: props.webhookId })
  if (!replayed) return
  toast.add({ title: t('consoleWebhooks.replayFailed.done', replayed.count ?? 0), icon: 'i-lucide-check' })
  return true
}
</script>

<template>
  <FormDialog
    :title="$t('consoleWebhooks.replayFailed.action')"
    :text="$t('consoleWebhooks.replayFailed.text')"
    :confirm="$t('consoleWebhooks.replay.action')"
    :action="action"
    :submit="confirm"
  />
</template>
