<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Setup } from '../setup/useSetup'
import ConnectionField from './ConnectionField.vue'
import { EMPTY_FORM, isLoopback, validityOf } from './connectionForm'
import ConnectionDialog from './ConnectionDialog.vue'
import { providerOf } from './connectionState'
import EmailFields from './EmailFields.vue'
import OwnPasswordField from './OwnPasswordField.vue'
import ProviderFields from './ProviderFields.vue'
import { useConnect } from './useConnections'
import type { Connections, ServiceKind } from './useConnections'

const props = defineProps<{ kind: ServiceKind; title: string; setup: Setup; connections: Connections }>()
const action = useConnect(props.kind)

const provider = providerOf(props.kind, props.setup)
const { source, unreadable, disconnecting } = props.connections[props.kind]
const keepsSaved = props.kind !== 'EMAIL' && source === 'CONSOLE' && !unreadable && !disconnecting
const context = { kind: props.kind, keepsSaved, asksForShopUrl: !props.connections.shopUrl }
const form = ref({
  ...EMPTY_FORM,
  mode: provider?.isLive ? 'live' : 'sandbox',
  shopUrl: context.asksForShopUrl && !keepsSaved ? location.origin : '',
})
const backendUrl = computed(
  () => props.connections.backendUrl ?? props.connections.shopUrl ?? (form.value.shopUrl || location.origin),
)
</script>

<template>
  <ConnectionDialog
    :title="title"
    :text="$t('consoleConnections.dialog')"
    :confirm="$t('consoleConnections.save')"
    :state="form"
    :validity="validityOf(form, context)"
    :action="action"
    :submit="() => action.save(form)"
  >
    <ConnectionField
      v-if="context.asksForShopUrl"
      v-model="form.shopUrl"
      name="shopUrl"
      inputmode="url"
      :placeholder="keepsSaved ? $t('consoleConnections.keep') : undefined"
      :help="$t(isLoopback(form.shopUrl) ? 'consoleConnections.help.loopback' : `consoleConnections.${kind}.shopUrl`)"
    />
    <EmailFields v-if="kind === 'EMAIL'" v-model:form="form" />
    <ProviderFields
      v-else
      v-model:form="form"
      :kind="kind"
      :backend-url="backendUrl"
      :keeps-saved="keepsSaved"
      :has-webhook="provider?.hasWebhook ?? false"
    />
    <OwnPasswordField v-model="form.password" class="border-t border-default pt-5" />
  </ConnectionDialog>
</template>
