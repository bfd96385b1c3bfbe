<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import FaultNotice from '@/ui/FaultNotice.vue'
import ConnectionTag from '../connections/ConnectionTag.vue'
import OwnPasswordField from '../connections/OwnPasswordField.vue'
import QuietButton from '../parts/buttons/QuietButton.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import DetailList from '../parts/layout/DetailList.vue'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import PageHead from '../parts/layout/PageHead.vue'
import CopyId from '../parts/values/CopyId.vue'
import { DisconnectLoginMutation, LoginConnectionQuery } from './documents'
import LoginProviderDialog from './LoginProviderDialog.vue'

const { data, error, refresh } = usePolledQuery({ query: LoginConnectionQuery, variables: {} }, 15_000)
const disconnection = useAction(DisconnectLoginMutation)
const saved = computed(() => data.value?.loginConnection)
const state = computed(() =>
  saved.value?.status.unreadable ? 'unreadable' : saved.value?.issuer ? 'connected' : 'none',
)
const dialog = ref<'connect' | 'disconnect' | null>(null)
const password = ref('')

function close() {
  dialog.value = null
  password.value = ''
}
</script>

<template>
  <PageHead :title="$t('consoleLogin.title')" :text="$t('consoleLogin.lead')" />
  <FaultNotice v-if="error && !data" :fault="error" @retry="refresh" />
  <LoadingLines v-else-if="!data || !saved" :count="4" />
  <div v-else class="max-w-160 space-y-6 text-sm">
    <section :aria-label="$t('consoleLogin.title')" class="space-y-3 rounded-md border border-default p-4">
      <div class="flex flex-wrap items-baseline justify-between gap-x-4">
        <h2 class="font-semibold wrap-anywhere text-highlighted">{{ saved.name ?? $t('consoleLogin.none') }}</h2>
        <ConnectionTag :state="state" />
      </div>
      <DetailList v-if="state === 'connected'" class="wrap-anywhere">
        <dt>{{ $t('consoleConnections.fields.issuer') }}</dt>
        <dd>{{ saved.issuer }}</dd>
        <dt>{{ $t('consoleConnections.fields.clientId') }}</dt>
        <dd>{{ saved.clientId }}</dd>
        <dt>{{ $t('consoleLogin.redirectUri') }}</dt>
        <dd>
          <p v-for="uri in saved.redirectUris" :key="uri">
            <CopyId :id="uri" :label="$t('consoleLogin.redirectUri')" whole />
          </p>
        </dd>
      </DetailList>
      <p v-if="state === 'unreadable'" class="text-toned">{{ $t('consoleConnections.notes.unreadable') }}</p>
      <p v-if="!data.connections.editable" class="text-muted">{{ $t('consoleConnections.locks.off') }}</p>
      <div v-else class="flex flex-wrap gap-2">
        <SecondaryButton @click="dialog = 'connect'">
          {{ $t(state === 'connected' ? 'consoleConnections.change' : 'consoleLogin.connect') }}
        </SecondaryButton>
        <QuietButton v-if="state !== 'none'" @click="dialog = 'disconnect'">
          {{ $t('consoleConnections.disconnect') }}
        </QuietButton>
      </div>
    </section>
    <ul class="list-disc space-y-1.5 pl-5 text-muted">
      <li v-for="rule in ['customers', 'staff', 'password']" :key="rule">{{ $t(`consoleLogin.rules.${rule}`) }}</li>
    </ul>
    <LoginProviderDialog v-if="dialog === 'connect'" :current="data" @done="refresh" @close="close" />
    <FormDialog
      v-else-if="dialog"
      :title="$t('consoleLogin.disconnect')"
      :text="$t('consoleLogin.effect')"
      :confirm="$t('consoleConnections.disconnect')"
      :success="$t('consoleLogin.disconnected')"
      destructive
      :action="disconnection"
      :submit="() => disconnection.run({ password })"
      @done="refresh"
      @close="close"
    >
      <OwnPasswordField v-model="password" />
    </FormDialog>
  </div>
</template>
