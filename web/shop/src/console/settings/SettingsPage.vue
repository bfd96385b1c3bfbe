<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { usePageTitle } from '@/app/usePageTitle'
import FaultNotice from '@/ui/FaultNotice.vue'
import ConnectionSection from '../connections/ConnectionSection.vue'
import ReadOnlyUnless from '../parts/access/ReadOnlyUnless.vue'
import { useMayOpen } from '../parts/access/useMayOpen'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import PageHead from '../parts/layout/PageHead.vue'
import SettingsEditor from './SettingsEditor.vue'
import { CONNECTIONS, pathOf, titleOf, TOPICS } from './topics'
import { useSettings } from './useSettings'

const props = defineProps<{ topic: string }>()
const { t } = useI18n()
const mayOpen = useMayOpen()
const { settings, error, refresh } = useSettings()

const current = computed(() => TOPICS.find(({ id }) => id === props.topic))
const sections = computed(() => current.value?.sections ?? [])
const related = computed(() => TOPICS.find((one) => one.id === current.value?.related && mayOpen(pathOf(one))))
const title = computed(() => t(`consoleSettings.topics.${props.topic}.title`))
usePageTitle(() => title.value)
</script>

<template>
  <PageHead :title="title">
    <SecondaryButton v-if="related" :to="pathOf(related)" :icon="related.icon">
      {{ $t(titleOf(related)) }}
    </SecondaryButton>
  </PageHead>
  <template v-for="(kinds, id) in CONNECTIONS" :key="id">
    <ConnectionSection v-if="sections.includes(id)" :id="id" :kinds="kinds" />
  </template>
  <template v-if="sections.some((id) => !CONNECTIONS[id])">
    <ReadOnlyUnless v-if="settings" permission="SETTINGS_WRITE">
      <SettingsEditor :key="topic" :sections="sections" :settings="settings" @stale="refresh" />
    </ReadOnlyUnless>
    <FaultNotice v-else-if="error" :fault="error" @retry="refresh" />
    <LoadingLines v-else :count="8" />
  </template>
</template>
