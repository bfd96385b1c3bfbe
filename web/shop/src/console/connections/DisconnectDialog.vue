<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { DisconnectBackupsMutation, DisconnectMutation } from './documents'
import OwnPasswordField from './OwnPasswordField.vue'
import type { ConnectionKind } from './useConnections'

const props = defineProps<{ kind: ConnectionKind }>()
const service = useAction(DisconnectMutation)
const backups = useAction(DisconnectBackupsMutation)
const password = ref('')

function confirm() {
  const input = { password: password.value }
  return props.kind === 'BACKUPS' ? backups.run(input) : service.run({ ...input, kind: props.kind })
}
</script>

<template>
  <FormDialog
    :title="$t(`consoleConnections.${kind}.disconnect`)"
    :text="$t(`consoleConnections.${kind}.effect`)"
    :confirm="$t('consoleConnections.disconnect')"
    destructive
    :action="kind === 'BACKUPS' ? backups : service"
    :submit="confirm"
  >
    <OwnPasswordField v-model="password" />
  </FormDialog>
</template>
