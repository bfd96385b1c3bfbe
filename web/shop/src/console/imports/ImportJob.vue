<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import type { RouteLocationRaw } from 'vue-router'
import ActionErrors from '@/ui/ActionErrors.vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useFormat } from '@/ui/useFormat'
import { useSession } from '@/account/useSession'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import ColumnMapping from './ColumnMapping.vue'
import ImportLines from './ImportLines.vue'
import ImportProgress from './ImportProgress.vue'
import ImportSettings from './ImportSettings.vue'
import ImportStatus from './ImportStatus.vue'
import ImportSummary from './ImportSummary.vue'
import type { Settings } from './documents'
import { KIND_PAGES, isCount, isRunning, withSettings } from './jobs'
import { useImportActions, useImportJob } from './useImportJob'

/** One import: its settings and preview, then its progress and report. `home` is the page that takes the next file. */
const props = defineProps<{ id: string; home: RouteLocationRaw }>()
const { can } = useSession()
const { t } = useI18n()
const router = useRouter()
const { number } = useFormat()
const { job, error, fetching, refresh } = useImportJob(props.id)
const { preview, start, cancel, pending, errors, fault } = useImportActions()

const kind = computed(() => job.value?.kind ?? 'PRODUCTS')
const isEditable = computed(() => ['PREVIEWING', 'READY', 'FAILED'].includes(job.value?.status ?? ''))
const isStarted = computed(() => ['IMPORTING', 'DOWNLOADING'].includes(job.value?.status ?? ''))
const result = computed(() =>
  ['PREVIEWING', 'IMPORTING'].includes(job.value?.status ?? '') ? null : job.value?.summary,
)
const due = computed(() => (result.value ? result.value.created + result.value.changed : 0))

const texts = computed(() => `consoleImports.records.${isCount(job.value?.summary) ? 'COUNT' : kind.value}`)

const startText = computed(() => {
  if (due.value > 0) return t(`${texts.value}.start`, { n: number(due.value) }, due.value)
  return t(result.value?.images ? 'consoleImports.settings.downloadImages' : 'consoleImports.finish')
})

const change = (changes: Partial<Settings>) => job.value && preview(withSettings(job.value, changes))

async function discard() {
  if (await cancel({ id: props.id })) await router.replace(props.home)
}
</script>

<template>
  <FaultNotice v-if="error" :fault="error" @retry="refresh" />
  <LoadingLines v-else-if="fetching" :count="4" />
  <div v-else-if="!job" class="space-y-4">
    <p class="text-muted">{{ $t('consoleImports.errors.IMPORT_NOT_FOUND') }}</p>
    <SecondaryButton :to="home">{{ $t('consoleImports.another') }}</SecondaryButton>
  </div>
  <div v-else class="space-y-6">
    <div class="flex flex-wrap items-baseline gap-x-4 gap-y-1">
      <h2 class="font-semibold text-highlighted [overflow-wrap:anywhere]">{{ job.fileName }}</h2>
      <p v-if="job.summary" class="text-sm text-muted">
        {{ $t(`${texts}.name`) }} · {{ job.summary.format }} · {{ job.summary.encoding }}
      </p>
      <p role="status" class="text-sm"><ImportStatus :status="job.status" /></p>
    </div>

    <div v-if="job.failure" role="alert" class="max-w-prose border-l-2 border-error py-2 pl-5">
      <p class="font-semibold text-highlighted">
        {{ job.failure.unknownHeadings.length > 0 ? $t('consoleImports.mapping.needed') : $t('consoleImports.failed') }}
      </p>
      <p lang="en" class="mt-1 text-sm text-muted [overflow-wrap:anywhere]">{{ job.failure.message }}</p>
    </div>
    <template v-if="isEditable && can('CATALOGUE_WRITE')">
      <ImportSettings :settings="job" :kind="isCount(job.summary) ? 'COUNT' : kind" @change="change" />
      <UCheckbox
        v-if="job.publishReviews || job.summary?.unmoderatedReviews"
        :model-value="job.publishReviews"
        :label="$t('consoleImports.settings.publishReviews')"
        :description="$t('consoleImports.settings.publishReviewsHelp')"
        class="max-w-2xl"
        @update:model-value="change({ publishReviews: $event === true })"
      />
      <ColumnMapping :job="job" @change="change({ headingMap: $event })" />
    </template>

    <ImportProgress v-if="isRunning(job)" :job="job">
      {{ isStarted ? $t('consoleImports.continues') : '' }}
    </ImportProgress>
    <ImportSummary v-if="result" :summary="result" :stage="job.status === 'READY' ? 'preview' : 'report'" />
    <p v-if="result && job.status === 'CANCELLED'" class="max-w-prose text-sm text-muted">
      {{ $t('consoleImports.stopped') }}
    </p>

    <ActionErrors :errors="errors" :fault="fault" domain="consoleImports" />
    <div v-if="can('CATALOGUE_WRITE')" class="flex flex-wrap items-center gap-3">
      <UButton v-if="job.status === 'READY'" :disabled="pending || !result?.total" @click="start({ id })">
        {{ startText }}
      </UButton>
      <SecondaryButton v-if="isStarted" icon="i-lucide-square" :disabled="pending" @click="cancel({ id })">
        {{ $t('consoleImports.stop') }}
      </SecondaryButton>
      <template v-else-if="job.status === 'COMPLETED' || job.status === 'CANCELLED'">
        <UButton :to="{ name: KIND_PAGES[kind] }">{{ $t(`consoleImports.records.${kind}.view`) }}</UButton>
        <SecondaryButton :to="home">{{ $t('consoleImports.another') }}</SecondaryButton>
      </template>
      <SecondaryButton v-else :disabled="pending" @click="discard">
        {{ $t('consoleImports.discard') }}
      </SecondaryButton>
    </div>

    <ImportLines v-if="result" :id="id" :key="job.status" :summary="result" />
  </div>
</template>
