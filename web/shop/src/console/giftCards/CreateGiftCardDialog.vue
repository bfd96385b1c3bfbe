<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { useSendsEmail } from '@/account/useSendsEmail'
import { useAction } from '@/graphql/useAction'
import { useShop } from '@/shop/useShop'
import ActionErrors from '@/ui/ActionErrors.vue'
import TextField from '@/ui/TextField.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import EmailLanguage from '../parts/forms/EmailLanguage.vue'
import { readPositiveMoney } from '../parts/forms/numbers'
import SecretDialog from '../parts/dialogs/SecretDialog.vue'
import MissingRateNotice from '../priceLists/MissingRateNotice.vue'
import { CreateGiftCardMutation } from './documents'

/** Creates a gift card, shows its code, and then opens its page. */
const emit = defineEmits<{ tried: []; close: [] }>()

const router = useRouter()
const { shop } = useShop()
const sendsEmail = useSendsEmail()
const action = useAction(CreateGiftCardMutation)
const { payload, userErrors, fault } = action

const typed = ref('')
const note = ref('')
const email = ref('')
const language = ref('')
const amount = computed(() => readPositiveMoney(typed.value, shop.value.currency))

async function create() {
  if (!amount.value) return
  const recipient = email.value ? { email: email.value, language: language.value || null } : {}
  await action.run({ amount: amount.value, note: note.value.trim() || null, ...recipient })
  emit('tried')
}
</script>

<template>
  <SecretDialog
    v-if="payload?.giftCard"
    :title="$t('consoleGiftCards.create.done')"
    :text="$t('consoleGiftCards.create.code')"
    :secret="payload.code"
    :lost="$t('consoleGiftCards.create.lost')"
    @close="router.push({ name: 'console-gift-card', params: { id: payload.giftCard.id } })"
  >
    <ActionErrors v-if="fault || userErrors.length > 0" domain="console" :errors="userErrors" :fault="fault" />
    <p v-else-if="email" class="text-sm wrap-anywhere">{{ $t('consoleGiftCards.create.sent', { email }) }}</p>
  </SecretDialog>
  <FormDialog
    v-else
    :title="$t('consoleGiftCards.create.action')"
    :text="$t('consoleGiftCards.create.text')"
    :confirm="$t('consoleGiftCards.create.action')"
    :disabled="!amount"
    :action="action"
    :submit="create"
    @close="emit('close')"
  >
    <UFormField
      :label="$t('consoleOrders.refund.amount', { currency: shop.currency })"
      required
      :error="typed && !amount ? $t('consoleAfterSale.amount.invalid') : undefined"
    >
      <UInput v-model="typed" inputmode="decimal" size="lg" class="w-40" autocomplete="off" />
    </UFormField>
    <MissingRateNotice />
    <TextField
      v-model="note"
      name="note"
      :label="$t('consoleGiftCards.note.label')"
      :help="$t('consoleGiftCards.note.text')"
      optional
      maxlength="500"
    />
    <TextField
      v-if="sendsEmail"
      v-model="email"
      name="email"
      type="email"
      :label="$t('consoleGiftCards.send.email')"
      optional
    />
    <EmailLanguage v-if="email" v-model="language" />
    <p v-if="!shop.live" class="border-l-2 border-warning pl-3 text-sm">{{ $t('consoleGiftCards.test') }}</p>
  </FormDialog>
</template>
