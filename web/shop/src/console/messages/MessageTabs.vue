<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import FilterTabs from '../parts/lists/FilterTabs.vue'
import { useProblems } from '../status/useStatus'
import { useHealth } from '../useHealth'

defineProps<{ current: string }>()
const { t } = useI18n()
const { deadLetters, failedEvents, stuck, stuckText } = useHealth()
const { urgentCount } = useProblems()

const tabs = computed(() => [
  { value: 'status', text: t('consoleStatus.title'), to: { name: 'console-status' }, count: urgentCount.value },
  { value: 'queues', text: t('consoleMessages.queues.title'), to: { name: 'console-messages' } },
  { value: 'dead', text: t('consoleMessages.dead.title'), to: { name: 'console-dead' }, count: deadLetters.value },
  {
    value: 'outbox',
    text: t('consoleMessages.outbox.title'),
    to: { name: 'console-outbox' },
    count: failedEvents.value,
  },
  {
    value: 'sagas',
    text: t('consoleMessages.sagas.title'),
    to: { name: 'console-sagas' },
    count: stuck.value > 0 ? stuckText.value : 0,
  },
  { value: 'audit', text: t('consoleMessages.audit.title'), to: { name: 'console-audit' } },
])
</script>

<template>
  <FilterTabs :tabs="tabs" :current="current" :label="$t('consoleMessages.parts')" class="mb-6" />
</template>
