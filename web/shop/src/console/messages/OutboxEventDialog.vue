<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { DiscardOutboxMutation, RetryOutboxMutation } from './documents'

/** Resends a failed event, or discards it with a reason. */
const props = defineProps<{
  act: 'retry' | 'discard'
  event: { service: string; eventId: string; eventType: string }
}>()
const emit = defineEmits<{ done: []; close: [] }>()
const { t } = useI18n()
const toast = useToast()
const retry = useAction(RetryOutboxMutation)
const discard = useAction(DiscardOutboxMutation)

const action = computed(() => (props.act === 'retry' ? retry : discard))
const reason = ref('')

async function confirm() {
  const which = { service: props.event.service, eventId: props.event.eventId }
  const isDone =
    props.act === 'retry' ? await retry.run(which) : await discard.run({ ...which, reason: reason.value.trim() })
  if (!isDone) return
  toast.add({ title: t(`consoleMessages.outbox.${props.act}.done`), icon: 'i-lucide-check' })
  emit('done')
  emit('close')
}
</script>

<template>
  <FormDialog
    open
    :title="$t(`consoleMessages.outbox.${act}.title`, { event: event.eventType })"
    :text="$t(`consoleMessages.outbox.${act}.text`)"
    :confirm="$t(`consoleMessages.outbox.${act}.action`)"
    :destructive="act === 'discard'"
    :disabled="act === 'discard' && reason.trim() === ''"
    :pending="action.pending.value"
    :errors="action.userErrors.value"
    :fault="action.fault.value"
    @update:open="emit('close')"
    @confirm="confirm"
  >
    <UFormField v-if="act === 'discard'" :label="$t('consoleMessages.discard.reason')" required>
      <UInput v-model="reason" maxlength="500" class="w-full" />
    </UFormField>
  </FormDialog>
</template>
