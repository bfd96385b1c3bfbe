<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useSession } from '@/account/useSession'
import { useFormat } from '@/ui/useFormat'
import QuietButton from '../parts/buttons/QuietButton.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import type { Setup } from '../setup/useSetup'
import BackupNote from '../status/BackupNote.vue'
import BackupDialog from './BackupDialog.vue'
import ConnectDialog from './ConnectDialog.vue'
import { providerOf, stateOf } from './connectionState'
import ConnectionTag from './ConnectionTag.vue'
import ConnectionTest from './ConnectionTest.vue'
import DisconnectDialog from './DisconnectDialog.vue'
import type { ConnectionKind, Connections } from './useConnections'

/** A connection's state and actions. Only admins have `connections`. */
const props = defineProps<{ kind: ConnectionKind; setup: Setup; connections: Connections | undefined }>()
const emit = defineEmits<{ changed: [] }>()
const { t } = useI18n()
const { can, isAdmin } = useSession()
const { dateTime } = useFormat()
const toast = useToast()

const textOf = (key: string) => t(`consoleConnections.${props.kind}.${key}`)
const connection = computed(() => props.connections?.[props.kind])
const state = computed(() => stateOf(props.kind, props.setup, props.connections))
const isWorking = computed(() => state.value === 'connected' || state.value === 'test')
const connectText = computed(() => textOf(isWorking.value ? 'change' : 'connect'))

const notes = computed(() => {
  if (state.value === 'unreadable' || state.value === 'disconnecting')
    return [t(`consoleConnections.notes.${state.value}`)]
  const provider = providerOf(props.kind, props.setup)
  if (!provider) return []
  const applies = { testMode: !provider.isLive, noWebhook: !provider.hasWebhook, noShopUrl: !provider.hasShopUrl }
  return Object.entries(applies).flatMap(([note, isSo]) =>
    isSo ? t(`consoleConnections.notes.${note}`, { name: textOf('name') }) : [],
  )
})

/** Why the connection cannot be changed here. */
const lock = computed(() => {
  if (!isAdmin.value) return 'staff'
  if (connection.value?.source === 'ENVIRONMENT') return 'environment'
  if (props.connections?.editable === false) return 'off'
  if (props.kind === 'BACKUPS' && props.connections?.bucket.supported === false && connection.value?.source === 'NONE')
    return 'separate'
  return props.setup.callerIsDemo ? 'demo' : null
})
const mayChange = computed(() => connection.value !== undefined && !lock.value)
const hasSavedBucket = computed(
  () => props.kind === 'BACKUPS' && isWorking.value && connection.value?.source === 'CONSOLE',
)
const mayTest = computed(() =>
  props.kind === 'BACKUPS' ? hasSavedBucket.value : isWorking.value && can('SETTINGS_WRITE'),
)

const dialog = ref<'connect' | 'key' | 'disconnect' | null>(null)

function finish(text: 'connected' | 'disconnected') {
  toast.add({ title: textOf(text), icon: 'i-lucide-check' })
  dialog.value = null
  emit('changed')
}
</script>

<template>
  <section :aria-label="textOf('name')" class="space-y-3 rounded-md border border-default p-4 text-sm">
    <div>
      <div class="flex flex-wrap items-baseline justify-between gap-x-4">
        <h3 class="font-semibold text-highlighted">{{ textOf('name') }}</h3>
        <ConnectionTag :state="state" />
      </div>
      <p class="mt-1 text-muted">
        {{ textOf('text') }}
        <template v-if="connection?.savedAt && isWorking">
          {{ $t('consoleConnections.savedAt', { time: dateTime(connection.savedAt) }) }}
        </template>
      </p>
    </div>
    <BackupNote v-if="kind === 'BACKUPS' && isWorking && can('SYSTEM_READ')" />
    <p v-for="note in notes" :key="note" class="text-toned">{{ note }}</p>
    <p v-if="lock" class="flex gap-2 text-muted">
      <UIcon name="i-lucide-lock" class="mt-0.5 size-4 shrink-0" />
      {{ $t(`consoleConnections.locks.${lock}`) }}
    </p>
    <div v-if="mayChange || mayTest" class="flex flex-wrap gap-2">
      <SecondaryButton v-if="mayChange" @click="dialog = 'connect'">
        {{ isWorking ? $t('consoleConnections.change') : connectText }}
      </SecondaryButton>
      <ConnectionTest v-if="mayTest" :key="connection?.savedAt ?? ''" :kind="kind" />
      <SecondaryButton v-if="mayChange && hasSavedBucket" @click="dialog = 'key'">
        {{ textOf('replaceKey') }}
      </SecondaryButton>
      <QuietButton
        v-if="mayChange && connection?.source === 'CONSOLE' && !connection.disconnecting"
        @click="dialog = 'disconnect'"
      >
        {{ $t('consoleConnections.disconnect') }}
      </QuietButton>
    </div>

    <DisconnectDialog
      v-if="dialog === 'disconnect'"
      :kind="kind"
      @done="finish('disconnected')"
      @close="dialog = null"
    />
    <template v-else-if="dialog && connections">
      <BackupDialog
        v-if="kind === 'BACKUPS'"
        :title="dialog === 'key' ? textOf('replaceKey') : connectText"
        :saved="connections.bucket"
        :key-only="dialog === 'key'"
        @done="finish('connected')"
        @close="dialog = null"
      />
      <ConnectDialog
        v-else
        :kind="kind"
        :title="connectText"
        :setup="setup"
        :connections="connections"
        @done="finish('connected')"
        @close="dialog = null"
      />
    </template>
  </section>
</template>
