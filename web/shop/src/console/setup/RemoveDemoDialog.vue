<script setup lang="ts">
import { useAction } from '@/graphql/useAction'
import ActionDialog from '../parts/ActionDialog.vue'
import { RemoveDemoDataMutation } from './documents'
import OwnAdminNotice from './OwnAdminNotice.vue'
import { useSampleRemoval } from './useSampleRemoval'
import type { Setup } from './useSetup'

defineProps<{ setup: Setup }>()
const emit = defineEmits<{ done: []; close: [] }>()
const { run, pending, userErrors, fault } = useAction(RemoveDemoDataMutation)
const samples = useSampleRemoval()

async function confirm() {
  // Samples first: this dialog is no longer offered once the demo is removed.
  if ((await samples.run()) && (await run({}))) emit('done')
}
</script>

<template>
  <ActionDialog
    open
    :title="$t('consoleSetup.demo.question')"
    :text="$t('consoleSetup.demo.effect')"
    :confirm="$t('consoleSetup.demo.action')"
    destructive
    :disabled="setup.callerIsDemo"
    :pending="pending || samples.pending.value"
    :errors="[...samples.userErrors.value, ...userErrors]"
    :fault="samples.fault.value ?? fault"
    @update:open="emit('close')"
    @confirm="confirm"
  >
    <OwnAdminNotice v-if="setup.callerIsDemo" :needs-own-admin="setup.needsOwnAdmin" />
  </ActionDialog>
</template>
