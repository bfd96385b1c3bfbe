<script setup lang="ts">
import { watchEffect } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import FaultNotice from '@/ui/FaultNotice.vue'
import ReadOnlyUnless from '../parts/access/ReadOnlyUnless.vue'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import PageHead from '../parts/layout/PageHead.vue'
import SettingsEditor from './SettingsEditor.vue'
import { pathOf, topicOf, TOPICS } from './topics'
import { useSettings } from './useSettings'

const { topic = 'general' } = defineProps<{ topic?: string }>()
const [route, router] = [useRoute(), useRouter()]
const { settings, error, reload } = useSettings()

// A link can name a section instead of its topic, as in `/console/settings#payments`.
watchEffect(() => {
  const wanted = topicOf(route.hash.slice(1)) ?? topicOf(topic) ?? 'general'
  if (wanted !== topic) void router.replace(pathOf(wanted))
})
</script>

<template>
  <PageHead :title="$t('consoleSettings.title')" :text="$t('consoleSettings.lead')" />
  <ReadOnlyUnless v-if="settings" permission="SETTINGS_WRITE">
    <SettingsEditor :key="topic" :sections="TOPICS[topic] ?? []" :settings="settings" @stale="reload" />
  </ReadOnlyUnless>
  <FaultNotice v-else-if="error" :fault="error" @retry="reload" />
  <LoadingLines v-else :count="8" />
</template>
