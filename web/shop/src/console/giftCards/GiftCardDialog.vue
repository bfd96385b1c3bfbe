<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import TextField from '@/ui/TextField.vue'
import { useFinish } from '../afterSale/useFinish'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import EmailLanguage from '../parts/forms/EmailLanguage.vue'
import { SendGiftCardMutation, UpdateGiftCardMutation } from './documents'

export type Action = 'send' | 'note' | 'disable' | 'enable'

const props = defineProps<{ card: { id: string; note: string | null }; action: Action }>()
const emit = defineEmits<{ tried: []; close: [] }>()

const finish = useFinish(emit)
const send = useAction(SendGiftCardMutation)
const update = useAction(UpdateGiftCardMutation)
const { pending, userErrors, fault } = props.action === 'send' ? send : update

const note = ref(props.card.note ?? '')
const email = ref('')
const language = ref('')

async function confirm() {
  const { id } = props.card
  const requests = {
    send: () => send.run({ id, email: email.value, language: language.value || null }),
    note: () => update.run({ id, note: note.value.trim() }),
    disable: () => update.run({ id, disabled: true }),
    enable: () => update.run({ id, disabled: false }),
  }
  finish(await requests[props.action](), `consoleGiftCards.${props.action}.done`)
}
</script>

<template>
  <FormDialog
    open
    :title="$t(`consoleGiftCards.${action}.action`)"
    :text="$t(`consoleGiftCards.${action}.text`)"
    :confirm="$t(action === 'note' ? 'console.save' : `consoleGiftCards.${action}.action`)"
    :destructive="action === 'disable'"
    :disabled="action === 'send' && !email"
    :pending="pending"
    :errors="userErrors"
    :fault="fault"
    @update:open="emit('close')"
    @confirm="confirm"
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
