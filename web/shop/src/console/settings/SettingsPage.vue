<script setup lang="ts">
import FaultNotice from '@/ui/FaultNotice.vue'
import ReadOnlyUnless from '../parts/access/ReadOnlyUnless.vue'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import PageHead from '../parts/layout/PageHead.vue'
import SettingsEditor from './SettingsEditor.vue'
import { useSettings } from './useSettings'

const { settings, error, reload } = useSettings()
</script>

<template>
  <PageHead :title="$t('consoleSettings.title')" :text="$t('consoleSettings.lead')" />
  <ReadOnlyUnless v-if="settings" permission="SETTINGS_WRITE">
    <SettingsEditor :settings="settings" @stale="reload" />
  </ReadOnlyUnless>
  <FaultNotice v-else-if="error" :fault="error" @retry="reload" />
  <LoadingLines v-else :count="8" />
</template>
