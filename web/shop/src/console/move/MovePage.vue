<script setup lang="ts">
import { computed, useTemplateRef, watch } from 'vue'
import { useSession } from '@/account/useSession'
import FaultNotice from '@/ui/FaultNotice.vue'
import ImportJob from '../imports/ImportJob.vue'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import PageHead from '../parts/layout/PageHead.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import { useFilters } from '../parts/lists/useFilters'
import { useLeaveWarning } from '../parts/forms/useLeaveWarning'
import { useMayOpen } from '../parts/access/useMayOpen'
import MoveFiles from './MoveFiles.vue'
import MoveProof from './MoveProof.vue'
import MoveReport from './MoveReport.vue'
import MoveReview from './MoveReview.vue'
import MoveSource from './MoveSource.vue'
import SourceChoice from './SourceChoice.vue'
import { useMove } from './useMove'

/** The guided move. An import's details open on this page, so that uploads and fetches continue meanwhile. */
const { filters } = useFilters('from', 'import')
const mayOpen = useMayOpen()
const { can } = useSession()
const { jobs, report, isListing, fetching, error, expectJob, retry } = useMove()

const SETUP = { name: 'console-setup' }
const source = computed(() => (['Shopify', 'WooCommerce'] as const).find((name) => name === filters.value.from))
const home = computed(() => ({ name: 'console-move', query: { from: source.value } }))
const shownReport = computed(() =>
  jobs.value.open.every(({ status }) => status === 'FAILED') ? report.value : undefined,
)

const input = useTemplateRef<{ isBusy: boolean }>('input')
const isAdding = computed(() => input.value?.isBusy ?? false)
useLeaveWarning(() => isAdding.value)
watch([() => Boolean(shownReport.value), () => jobs.value.open.length > 0], () => window.scrollTo(0, 0), {
  flush: 'post',
})
</script>

<template>
  <PageHead
    :title="source ? $t('consoleMove.from', { source }) : $t('consoleMove.title')"
    :up="filters.import ? { to: home, text: $t('consoleMove.back') } : undefined"
  />
  <ImportJob v-if="filters.import" :id="filters.import" :key="filters.import" :home="home" />
  <LoadingLines v-if="fetching" :count="6" />
  <div v-else v-show="!filters.import" class="max-w-3xl space-y-10">
    <FaultNotice v-if="error" :fault="error" @retry="retry" />
    <MoveReview v-if="jobs.open.length > 0" :jobs="jobs.open" :is-adding="isAdding || isListing" />
    <MoveProof v-if="shownReport && can('SETTINGS_READ')" :report="shownReport" @proposed="expectJob" />
    <MoveReport
      v-if="shownReport"
      :report="shownReport"
      :is-downloading="jobs.done.some(({ status }) => status === 'DOWNLOADING')"
    >
      <UButton v-if="mayOpen(SETUP)" :to="SETUP">{{ $t('consoleMove.continue') }}</UButton>
    </MoveReport>
    <section v-if="shownReport && jobs.done.length > 0">
      <SectionHead :title="$t('consoleImports.recent')" />
      <MoveFiles :jobs="jobs.done" />
    </section>
    <section v-if="source">
      <SectionHead :title="$t(`consoleMove.add.${shownReport ? 'again' : jobs.open.length > 0 ? 'more' : source}`)" />
      <p v-if="shownReport" class="mb-4 text-sm">{{ $t('consoleMove.againText') }}</p>
      <MoveSource ref="input" :source="source" :jobs="jobs.open" @added="expectJob" />
    </section>
    <SourceChoice v-else />
  </div>
</template>
