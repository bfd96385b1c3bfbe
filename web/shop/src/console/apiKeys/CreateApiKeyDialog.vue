<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Permission } from '@/graphql/session'
import { useAction } from '@/graphql/useAction'
import SelectField from '@/ui/SelectField.vue'
import TextField from '@/ui/TextField.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import JsonView from '../parts/values/JsonView.vue'
import PermissionPicker from '../parts/access/PermissionPicker.vue'
import SecretDialog from '../parts/dialogs/SecretDialog.vue'
import { curlExample } from './apiKeys'
import { CreateApiKeyMutation } from './documents'

/** Creates a key, and then shows its secret. */
const emit = defineEmits<{ created: []; close: [] }>()
const { t } = useI18n()
const action = useAction(CreateApiKeyMutation)

const LIFETIMES_DAYS = [30, 90, 365]
const DAY_MS = 86_400_000

const name = ref('')
const permissions = ref<Permission[]>([])
const expiresAt = ref('')
const created = ref<{ secret: string | null } | null>(null)

// Fixed, so that a retry sends the same input and keeps its idempotency key.
const openedAt = Date.now()
const expiries = computed(() => [
  { value: '', text: t('consoleApiKeys.never') },
  ...LIFETIMES_DAYS.map((n) => ({
    value: new Date(openedAt + n * DAY_MS).toISOString(),
    text: t('consoleApiKeys.create.inDays', { n }),
  })),
])
const exampleWith = (secret: string) => curlExample(location.origin, secret, permissions.value)

async function confirm() {
  created.value = await action.run({
    name: name.value.trim(),
    permissions: permissions.value,
    expiresAt: expiresAt.value || null,
  })
  if (created.value) emit('created')
}
</script>

<template>
  <SecretDialog
    v-if="created"
    v-slot="{ secret }"
    :title="$t('consoleApiKeys.secret.title')"
    :text="$t('consoleApiKeys.secret.text')"
    :lost="$t('consoleApiKeys.secret.lost')"
    :secret="created.secret"
    @close="emit('close')"
  >
    <div>
      <p class="mb-2 text-sm text-toned">{{ $t('consoleApiKeys.secret.try') }}</p>
      <JsonView :text="exampleWith(secret)" :label="$t('consoleApiKeys.secret.example')" />
    </div>
  </SecretDialog>
  <FormDialog
    v-else
    :title="$t('consoleApiKeys.create.action')"
    :text="$t('consoleApiKeys.create.text')"
    :confirm="$t('consoleApiKeys.create.confirm')"
    :disabled="!name.trim() || permissions.length === 0"
    :action="action"
    :submit="confirm"
    @close="emit('close')"
  >
    <TextField
      v-model="name"
      name="name"
      :label="$t('consoleApiKeys.name')"
      :help="$t('consoleApiKeys.create.nameHelp')"
      maxlength="100"
      autocomplete="off"
    />
    <PermissionPicker v-model="permissions" />
    <SelectField v-model="expiresAt" :label="$t('consoleApiKeys.expires')" :options="expiries" large />
  </FormDialog>
</template>
