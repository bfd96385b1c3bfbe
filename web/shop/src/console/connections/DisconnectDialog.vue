<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { DisconnectBackupsMutation, DisconnectMutation } from './documents'
import OwnPasswordField from './OwnPasswordField.vue'
import type { ConnectionKind } from './useConnections'

const props = defineProps<{ kind: ConnectionKind }>()
const emit = defineEmits<{ done: []; close: [] }>()
const service = useAction(DisconnectMutation)
const backups = useAction(DisconnectBackupsMutation)
const { pending, userErrors, fault } = props.kind === 'BACKUPS' ? backups : service
const password = ref('')

async function confirm() {
  const input = { password: password.value }
  if (await (props.kind === 'BACKUPS' ? backups.run(input) : service.run({ ...input, kind: props.kind }))) emit('done')
}
</script>

<template>
  <FormDialog
    open
    :title="$t(`consoleConnections.${kind}.disconnect`)"
    :text="$t(`consoleConnections.${kind}.effect`)"
    :confirm="$t('consoleConnections.disconnect')"
    destructive
    :pending="pending"
    :errors="userErrors"
    :fault="fault"
    @update:open="emit('close')"
    @confirm="confirm"
  >
    <OwnPasswordField v-model="password" />
  </FormDialog>
</template>
