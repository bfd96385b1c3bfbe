<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import TextField from '@/ui/TextField.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import EmailLanguage from '../parts/forms/EmailLanguage.vue'
import { SendGiftCardMutation, UpdateGiftCardMutation } from './documents'

export type Action = 'send' | 'note' | 'disable' | 'enable'

const props = defineProps<{ card: { id: string; note: string | null }; action: Action }>()

const send = useAction(SendGiftCardMutation)
const update = useAction(UpdateGiftCardMutation)

const note = ref(props.card.note ?? '')
const email = ref('')
const language = ref('')

function confirm() {
  const { id } = props.card
  const requests = {
    send: () => send.run({ id, email: email.value, language: language.value || null }),
    note: () => update.run({ id, note: note.value.trim() }),
    disable: () => update.run({ id, disabled: true }),
    enable: () => update.run({ id, disabled: false }),
  }
  return requests[props.action]()
}
</script>

<template>
  <FormDialog
    :title="$t(`consoleGiftCards.${action}.action`)"
    :text="$t(`consoleGiftCards.${action}.text`)"
    :confirm="$t(action === 'note' ? 'console.save' : `consoleGiftCards.${action}.action`)"
    :success="$t(`consoleGiftCards.${action}.done`)"
    :destructive="action === 'disable'"
    :disabled="action === 'send' && !email"
    :action="action === 'send' ? send : update"
    :submit="confirm"
  >
    <template v-if="action === 'send'">
      <TextField v-model="email" name="email" type="email" :label="$t('consoleGiftCards.send.email')" />
      <EmailLanguage v-model="language" />
    </template>
    <TextField
      v-else-if="action === 'note'"
      v-model="note"
      name="note"
      :label="$t('consoleGiftCards.note.label')"
      maxlength="500"
    />
  </FormDialog>
</template>
