<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { DiscardOutboxMutation, RetryOutboxMutation } from './documents'

/** Resends a failed event, or discards it with a reason. */
const props = defineProps<{
  act: 'retry' | 'discard'
  event: { service: string; eventId: string; eventType: string }
}>()
const retry = useAction(RetryOutboxMutation)
const discard = useAction(DiscardOutboxMutation)

const reason = ref('')

function confirm() {
  const which = { service: props.event.service, eventId: props.event.eventId }
  return props.act === 'retry' ? retry.run(which) : discard.run({ ...which, reason: reason.value.trim() })
}
</script>

<template>
  <FormDialog
    :title="$t(`consoleMessages.outbox.${act}.title`, { event: event.eventType })"
    :text="$t(`consoleMessages.outbox.${act}.text`)"
    :confirm="$t(`consoleMessages.outbox.${act}.action`)"
    :success="$t(`consoleMessages.outbox.${act}.done`)"
    :destructive="act === 'discard'"
    :disabled="act === 'discard' && reason.trim() === ''"
    :action="act === 'retry' ? retry : discard"
    :submit="confirm"
  >
    <UFormField v-if="act === 'discard'" :label="$t('consoleMessages.discard.reason')" required>
      <UInput v-model="reason" maxlength="500" class="w-full" />
    </UFormField>
  </FormDialog>
</template>
