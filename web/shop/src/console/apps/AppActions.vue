<script setup lang="ts">
import { useI18n } from 'vue-i18n'
import { useAction } from '@/graphql/useAction'
import EndpointActions from '../webhooks/EndpointActions.vue'
import { DeleteAppMutation, RotateAppSecretMutation, UpdateAppMutation } from './documents'
import AppForm from './AppForm.vue'
import type { App, AppSettings } from './useApps'

/** The buttons that change an app, with their dialogs. */
const props = defineProps<{ app: App }>()
const { te } = useI18n()
const update = useAction(UpdateAppMutation)
const rotation = useAction(RotateAppSecretMutation)
const deletion = useAction(DeleteAppMutation)

const save = (settings: AppSettings) => update.run({ id: props.app.id, ...settings })
const effectsOf = (step: string) =>
  props.app.capabilities.map((name) => `consoleApps.${step}.${name}`).filter((key) => te(key))
</script>

<template>
  <EndpointActions :endpoint="app" texts="consoleApps" :list="{ name: 'console-apps' }" :update :rotation :deletion>
    <template #edit="{ close }">
      <AppForm :app="app" :action="update" :save="save" :success="$t('consoleApps.saved')" @close="close" />
    </template>
    <template #effects="{ step }">
      <p v-for="key in effectsOf(step)" :key="key" class="border-l-2 border-warning py-1 pl-4 text-sm">{{ $t(key) }}</p>
    </template>
  </EndpointActions>
</template>
