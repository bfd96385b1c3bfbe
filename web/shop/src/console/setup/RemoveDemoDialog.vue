<script setup lang="ts">
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { RemoveDemoDataMutation } from './documents'
import OwnAdminNotice from './OwnAdminNotice.vue'
import type { Setup } from './useSetup'

defineProps<{ setup: Setup }>()
const emit = defineEmits<{ done: []; close: [] }>()
const { run, pending, userErrors, fault } = useAction(RemoveDemoDataMutation)

async function confirm() {
  if (await run({})) emit('done')
}
</script>

<template>
  <FormDialog
    open
    :title="$t('consoleSetup.demo.question')"
    :text="$t('consoleSetup.demo.effect')"
    :confirm="$t('consoleSetup.demo.action')"
    destructive
    :disabled="setup.callerIsDemo"
    :pending="pending"
    :errors="userErrors"
    :fault="fault"
    @update:open="emit('close')"
    @confirm="confirm"
  >
    <OwnAdminNotice v-if="setup.callerIsDemo" :needs-own-admin="setup.needsOwnAdmin" />
  </FormDialog>
</template>
