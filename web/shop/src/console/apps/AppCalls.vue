<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import SectionHead from '../parts/layout/SectionHead.vue'
import DataTable from '../parts/lists/DataTable.vue'
import TimeText from '../parts/time/TimeText.vue'
import { useTimes } from '../parts/time/useTimes'
import OutcomeTag from '../parts/values/OutcomeTag.vue'
import type { AppCall } from './useApps'

/** An app's recent calls, with the cause of each failure. */
const props = defineProps<{ calls: readonly AppCall[] }>()
const { t } = useI18n()
const { duration } = useTimes()

const keyOf = (call: AppCall) => String(props.calls.indexOf(call))
const columns = computed(() => [
  { id: 'type', header: t('consoleApps.calls.type') },
  { id: 'result', header: t('consoleApps.calls.result'), class: 'w-full' },
  { id: 'duration', header: t('consoleApps.calls.duration'), numeric: true, class: 'max-sm:hidden' },
  { id: 'at', header: t('consoleApps.calls.at'), numeric: true },
])
</script>

<template>
  <section>
    <SectionHead :title="$t('consoleApps.calls.title')" />
    <DataTable
      :rows="calls"
      :columns="columns"
      :label="$t('consoleApps.calls.title')"
      :row-key="keyOf"
      :empty="{ title: $t('consoleApps.calls.none'), text: $t('consoleApps.calls.noneText') }"
    >
      <template #type="{ row }">
        <code>{{ row.type }}</code>
      </template>
      <template #result="{ row }">
        <span v-if="row.error" lang="en" class="wrap-anywhere whitespace-normal text-error">{{ row.error }}</span>
        <OutcomeTag v-else icon="i-lucide-circle-check" tone="good" :text="$t('consoleApps.calls.ok')" />
      </template>
      <template #duration="{ row }">{{ duration(row.durationMs) }}</template>
      <template #at="{ row }"><TimeText :at="row.at" class="text-muted" /></template>
    </DataTable>
  </section>
</template>
