<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import { tellTabs } from '@/account/sessionTabs'
import { useSession } from '@/account/useSession'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import CopyId from '../parts/values/CopyId.vue'
import { BeginTotpSetupMutation, ConfirmTotpSetupMutation } from './documents'

const emit = defineEmits<{ done: [recoveryCodes: readonly string[]] }>()

const QrCode = defineAsyncComponent(() => import('./QrCode.vue'))

const { user, adopt } = useSession()
const beginning = useAction(BeginTotpSetupMutation)
const confirmation = useAction(ConfirmTotpSetupMutation)

const password = ref('')
const code = ref('')
const secret = computed(() => beginning.payload.value?.secret)
const otpauthUrl = computed(() => beginning.payload.value?.otpauthUrl)
const action = computed(() => (secret.value ? confirmation : beginning))

async function confirm() {
  if (!secret.value) return void (await beginning.run({ password: password.value }))
  const payload = await confirmation.run({ code: code.value.trim() })
  if (!payload) return
  // The server has revoked the former token.
  if (user.value && payload.token) adopt({ user: user.value, token: payload.token })
  tellTabs('login')
  emit('done', payload.recoveryCodes ?? [])
}
</script>

<template>
  <FormDialog
    :title="$t('consoleSecurity.setup.action')"
    :text="$t(secret ? 'consoleSecurity.setup.scan' : 'consoleSecurity.setup.text')"
    :confirm="$t(secret ? 'consoleSecurity.setup.confirm' : 'consoleSecurity.setup.continue')"
    :disabled="secret ? !code.trim() : !password"
    :action="action"
    :submit="confirm"
  >
    <template v-if="secret && otpauthUrl">
      <div class="mx-auto size-52"><QrCode :text="otpauthUrl" :label="$t('consoleSecurity.setup.qr')" /></div>
      <p class="text-sm text-muted">
        {{ $t('consoleSecurity.setup.manual') }}
        <CopyId :id="secret" :label="$t('consoleSecurity.setup.key')" whole class="text-highlighted" />
      </p>
      <UFormField :label="$t('consoleSecurity.code')">
        <UInput v-model="code" autofocus inputmode="numeric" autocomplete="one-time-code" class="w-full" />
      </UFormField>
    </template>
    <UFormField v-else :label="$t('consoleSecurity.password')">
      <UInput v-model="password" type="password" autocomplete="current-password" class="w-full" />
    </UFormField>
  </FormDialog>
</template>
