<script setup lang="ts">
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { ReplayFailedWebhookDeliveriesMutation } from './documents'

const props = defineProps<{ webhookId: string }>()
const emit = defineEmits<{ done: []; close: [] }>()
const { t } = useI18n()
const toast = useToast()
const { run, pending, userErrors, fault } = useAction(ReplayFailedWebhookDeliveriesMutation)

async function confirm() {
  const replayed = await run({ webhookId: props.webhookId })
  if (!replayed) return
  toast.add({ title: t('consoleWebhooks.replayFailed.done', replayed.count ?? 0), icon: 'i-lucide-check' })
  emit('done')
  emit('close')
}
</script>

<template>
  <FormDialog
    open
    :title="$t('consoleWebhooks.replayFailed.action')"
    :text="$t('consoleWebhooks.replayFailed.text')"
    :confirm="$t('consoleWebhooks.replay.action')"
    :pending="pending"
    :errors="userErrors"
    :fault="fault"
    @update:open="emit('close')"
    @confirm="confirm"
  />
</template>
