<script setup lang="ts">
import { computed } from 'vue'
import { useShop } from '@/shop/useShop'
import ActionErrors from '@/ui/ActionErrors.vue'
import type { ImportRow, Settings } from '../imports/documents'
import { withSettings } from '../imports/jobs'
import { useImportActions } from '../imports/useImportJob'
import IconButton from '../parts/lists/IconButton.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import CurrencyNotice from './CurrencyNotice.vue'
import MoveFiles from './MoveFiles.vue'
import { otherCurrency } from './moveJobs'

/** The previews of a move, and the button that imports them all. */
const props = defineProps<{ jobs: readonly ImportRow[]; isAdding: boolean }>()
const { shop } = useShop()
const { preview, start, cancel, pending, errors, fault } = useImportActions()

const waiting = computed(() => props.jobs.filter(({ status }) => status === 'READY' || status === 'PREVIEWING'))
const products = computed(() => waiting.value.filter(({ kind }) => kind === 'PRODUCTS'))
const withImages = computed(() => waiting.value.filter(({ kind }) => kind === 'PRODUCTS' || kind === 'CONTENT'))
const unmoderated = computed(() => waiting.value.filter((job) => job.publishReviews || job.summary?.unmoderatedReviews))
const priced = computed(() => waiting.value.filter(({ kind }) => kind === 'PRODUCTS' || kind === 'DISCOUNTS'))
const isBusy = computed(
  () => props.isAdding || pending.value || waiting.value.some(({ status }) => status === 'PREVIEWING'),
)
// WooCommerce's settings bring its currency.
const currency = computed(() =>
  waiting.value.some(({ kind }) => kind === 'SETTINGS') ? undefined : otherCurrency(waiting.value, shop.value.currency),
)

async function change(jobs: readonly ImportRow[], changes: Partial<Settings>) {
  for (const job of jobs) if (!(await preview(withSettings(job, changes)))) return
}

async function startAll() {
  for (const { id } of waiting.value) if (!(await start({ id }))) return
}
</script>

<template>
  <section class="space-y-4">
    <SectionHead :title="$t(jobs.every((job) => job.failure) ? 'consoleMove.failed' : 'consoleMove.review')" />
    <MoveFiles v-slot="{ job }" :jobs="jobs">
      <IconButton
        v-if="job.status !== 'IMPORTING'"
        icon="i-lucide-x"
        :label="$t('consoleMove.discard', { name: job.fileName })"
        @click="cancel({ id: job.id })"
      />
    </MoveFiles>
    <p v-if="waiting.length > 1 && products.some((job) => job.summary?.created)" class="text-sm text-muted">
      {{ $t('consoleMove.productsFirst') }}
    </p>
    <CurrencyNotice
      v-if="currency"
      :currency="currency"
      :disabled="isBusy"
      @changed="change(priced, { currencyCode: currency })"
    />
    <UCheckbox
      v-if="withImages.length > 0"
      :model-value="withImages.every((job) => job.downloadImages)"
      :disabled="pending"
      :label="$t('consoleImports.settings.downloadImages')"
      :description="$t('consoleImports.settings.downloadImagesHelp')"
      @update:model-value="change(withImages, { downloadImages: $event === true })"
    />
    <UCheckbox
      v-if="unmoderated.length > 0"
      :model-value="unmoderated.every((job) => job.publishReviews)"
      :disabled="pending"
      :label="$t('consoleImports.settings.publishReviews')"
      :description="$t('consoleImports.settings.publishReviewsHelp')"
      @update:model-value="change(unmoderated, { publishReviews: $event === true })"
    />
    <ActionErrors :errors="errors" :fault="fault" domain="consoleImports" />
    <div v-if="waiting.length > 0" class="flex flex-wrap items-center gap-x-4 gap-y-2">
      <UButton size="lg" :loading="isBusy" @click="startAll">{{ $t('consoleMove.start') }}</UButton>
      <p class="text-sm text-muted">{{ $t('consoleMove.startText') }}</p>
    </div>
    <p v-else-if="jobs.some(({ status }) => status === 'IMPORTING')" class="text-sm text-muted">
      {{ $t('consoleImports.continues') }}
    </p>
  </section>
</template>
