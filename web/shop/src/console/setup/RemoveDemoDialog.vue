<script setup lang="ts">
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { RemoveDemoDataMutation } from './documents'
import OwnAdminNotice from './OwnAdminNotice.vue'
import type { Setup } from './useSetup'

defineProps<{ setup: Setup }>()
const action = useAction(RemoveDemoDataMutation)
</script>

<template>
  <FormDialog
    :title="$t('consoleSetup.demo.question')"
    :text="$t('consoleSetup.demo.effect')"
    :confirm="$t('consoleSetup.demo.action')"
    destructive
    :disabled="setup.callerIsDemo"
    :action="action"
    :submit="() => action.run({})"
  >
    <OwnAdminNotice v-if="setup.callerIsDemo" :needs-own-admin="setup.needsOwnAdmin" />
  </FormDialog>
</template>
