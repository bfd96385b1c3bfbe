<script setup lang="ts">
import { defineAsyncComponent } from 'vue'
import { usePanelApps } from '@/account/apps/usePanelApps'
import type { AppPlace } from './usePanel'

/** The panels and actions of all apps for one object. Each loads by itself. */
defineProps<{ place: AppPlace; objectId: string }>()
const emit = defineEmits<{ ran: [] }>()

const AppPanel = defineAsyncComponent(() => import('./AppPanel.vue'))
const apps = usePanelApps()
</script>

<template>
  <AppPanel
    v-for="app in apps"
    :key="`${app.id} ${objectId}`"
    :name="app.name ?? ''"
    :target="{ appId: app.id, place, objectId }"
    @ran="emit('ran')"
  />
</template>
