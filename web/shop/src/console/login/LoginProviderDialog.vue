<script setup lang="ts">
import { computed, reactive } from 'vue'
import { useI18n } from 'vue-i18n'
import type { ResultOf } from '@/graphql/tada'
import { useAction } from '@/graphql/useAction'
import SelectField from '@/ui/SelectField.vue'
import ConnectionField from '../connections/ConnectionField.vue'
import { given, isLoopback } from '../connections/connectionForm'
import ConnectionDialog from '../connections/ConnectionDialog.vue'
import OwnPasswordField from '../connections/OwnPasswordField.vue'
import CopyId from '../parts/values/CopyId.vue'
import { ConnectLoginMutation } from './documents'
import type { LoginConnectionQuery } from './documents'

const props = defineProps<{ current: ResultOf<typeof LoginConnectionQuery> }>()
const { t } = useI18n()
const action = useAction(ConnectLoginMutation)

const GOOGLE = { name: 'Google', issuer: 'https://accounts.google.com' }
const { loginConnection: saved, connections: server } = props.current
const isOther = saved.issuer !== null && saved.issuer !== GOOGLE.issuer
const form = reactive({
  preset: isOther ? 'other' : 'google',
  name: (isOther && saved.name) || '',
  issuer: (isOther && saved.issuer) || '',
  clientId: saved.clientId ?? '',
  clientSecret: '',
  shopUrl: server.shopUrl ?? (saved.issuer && saved.redirectUris[0]?.replace(/\/login$/, '')) ?? location.origin,
  password: '',
})
const presets = computed(() => [
  { value: 'google', text: GOOGLE.name },
  { value: 'other', text: t('consoleLogin.other') },
])
const provider = computed(() => (form.preset === 'google' ? GOOGLE : { name: form.name, issuer: form.issuer.trim() }))
const keepsSecret = computed(() => provider.value.issuer === saved.issuer && form.clientId.trim() === saved.clientId)
const redirectUris = computed(
  () =>
    new Set([form.shopUrl, server.backendUrl].flatMap((url) => (url ? `${url.trim().replace(/\/+$/, '')}/login` : []))),
)
const validity = computed(() => ({
  name: Boolean(given(provider.value.name)),
  issuer: /^https:\/\/\S+$/.test(provider.value.issuer) || isLoopback(provider.value.issuer),
  clientId: Boolean(given(form.clientId)),
  clientSecret: keepsSecret.value || Boolean(given(form.clientSecret)),
  shopUrl: /^https?:\/\/\S+$/.test(form.shopUrl.trim()),
  password: form.password !== '',
}))

function submit() {
  const client = { clientId: form.clientId, clientSecret: given(form.clientSecret) }
  const shopUrl = server.shopUrl ? undefined : form.shopUrl
  return action.run({ ...provider.value, ...client, shopUrl, password: form.password })
}
</script>

<template>
  <ConnectionDialog
    :title="$t('consoleLogin.connect')"
    :text="$t('consoleLogin.dialog')"
    :confirm="$t('consoleConnections.save')"
    :success="$t('consoleLogin.connected')"
    :state="form"
    :validity="validity"
    :action="action"
    :submit="submit"
  >
    <SelectField v-model="form.preset" :label="$t('consoleLogin.provider')" :options="presets" large />
    <template v-if="form.preset === 'other'">
      <ConnectionField v-model="form.name" name="name" maxlength="40" />
      <ConnectionField v-model="form.issuer" name="issuer" inputmode="url" :help="$t('consoleLogin.issuerHelp')" />
    </template>
    <ConnectionField
      v-if="!server.shopUrl"
      v-model="form.shopUrl"
      name="shopUrl"
      inputmode="url"
      :help="isLoopback(form.shopUrl) ? $t('consoleConnections.help.loopback') : undefined"
    />
    <div class="space-y-2 rounded-md bg-muted p-4 text-sm text-toned">
      <p>{{ $t(`consoleLogin.steps.${form.preset}`) }}</p>
      <p v-for="uri in redirectUris" :key="uri">
        <CopyId :id="uri" :label="$t('consoleLogin.redirectUri')" whole class="text-highlighted" />
      </p>
    </div>
    <ConnectionField v-model="form.clientId" name="clientId" />
    <ConnectionField
      v-model="form.clientSecret"
      name="clientSecret"
      secret
      :placeholder="keepsSecret ? $t('consoleConnections.keep') : undefined"
    />
    <OwnPasswordField v-model="form.password" class="border-t border-default pt-5" />
  </ConnectionDialog>
</template>
