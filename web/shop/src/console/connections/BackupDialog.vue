<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import { save } from '../parts/files/download'
import { bucketForm, bucketInput, bucketValidity, isMoved } from './bucketForm'
import ConnectionField from './ConnectionField.vue'
import ConnectionDialog from './ConnectionDialog.vue'
import { ConnectBackupsMutation, CreateRecoveryKeyMutation } from './documents'
import OwnPasswordField from './OwnPasswordField.vue'
import type { Connections } from './useConnections'

/** Saves the bucket for backups, or with `keyOnly` replaces the recovery key. No key is used before it is downloaded. */
const props = defineProps<{ title: string; saved: Connections['bucket']; keyOnly: boolean }>()
const create = useAction(CreateRecoveryKeyMutation)
const connect = useAction(ConnectBackupsMutation)

const form = ref(bucketForm(props.saved))
const key = computed(() => create.payload.value?.recoveryKey)
const isDownloaded = ref(false)

const step = computed(() => {
  if (key.value) return 'download'
  if (props.keyOnly) return 'replace'
  return isMoved(form.value, props.saved) || !props.saved.url ? 'bucket' : 'credentials'
})
const needsKey = computed(() => step.value === 'replace' || step.value === 'bucket')
const action = computed(() => (needsKey.value ? create : connect))
const validity = computed((): Record<string, boolean> => {
  if (key.value) return {}
  const own = { password: form.value.password !== '' }
  return props.keyOnly ? own : { ...bucketValidity(form.value), ...own }
})

const inputOf = () => ({ password: form.value.password, bucket: props.keyOnly ? undefined : bucketInput(form.value) })
/** The entries that passed the test, and that the key's file names. */
let input = inputOf()

async function submit() {
  if (action.value.pending.value) return
  if (!key.value) input = inputOf()
  connect.userErrors.value = []
  if (!needsKey.value) return connect.run({ ...input, publicKey: key.value?.publicKey })
  await create.run(input)
}

function download({ fileName, file }: { fileName: string; file: string }) {
  save(fileName, 'text/plain', file)
  isDownloaded.value = true
}
</script>

<template>
  <ConnectionDialog
    :title="key ? $t('consoleConnections.BACKUPS.keyTitle') : title"
    :text="$t(`consoleConnections.BACKUPS.steps.${step}.text`)"
    :confirm="$t(`consoleConnections.BACKUPS.steps.${step}.confirm`)"
    :step="key?.publicKey"
    :persistent="Boolean(key)"
    :state="form"
    :validity="validity"
    :disabled="step === 'download' && !isDownloaded"
    :action="action"
    :submit="submit"
  >
    <template v-if="key">
      <p class="text-sm text-toned">{{ $t('consoleConnections.BACKUPS.keepKey') }}</p>
      <p v-if="saved.url" class="text-sm text-toned">{{ $t('consoleConnections.BACKUPS.earlierKey') }}</p>
      <SecondaryButton size="lg" :icon="isDownloaded ? 'i-lucide-check' : 'i-lucide-download'" @click="download(key)">
        {{ $t('consoleConnections.BACKUPS.download') }}
      </SecondaryButton>
    </template>
    <OwnPasswordField v-else-if="keyOnly" v-model="form.password" />
    <template v-else>
      <ConnectionField v-model="form.url" name="url" :help="$t('consoleConnections.help.url')" />
      <div class="grid gap-4 sm:grid-cols-2">
        <ConnectionField
          v-model="form.endpoint"
          name="endpoint"
          inputmode="url"
          :help="$t('consoleConnections.help.endpoint')"
        />
        <ConnectionField v-model="form.region" name="region" :help="$t('consoleConnections.help.region')" />
      </div>
      <ConnectionField
        v-model="form.accessKeyId"
        name="accessKeyId"
        :help="$t('consoleConnections.help.accessKeyId')"
      />
      <ConnectionField v-model="form.secretAccessKey" name="secretAccessKey" secret />
      <OwnPasswordField v-model="form.password" class="border-t border-default pt-5" />
    </template>
  </ConnectionDialog>
</template>
