<script setup lang="ts">
import { computed } from 'vue'
import { useSession } from '@/account/useSession'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import PageHead from '../parts/layout/PageHead.vue'
import { useFilters } from '../parts/lists/useFilters'
import ExportSection from './ExportSection.vue'
import ImportJob from './ImportJob.vue'
import ImportUpload from './ImportUpload.vue'
import RecentImports from './RecentImports.vue'

/** The import's id is in the URL, so a reload or a link shows the same preview, progress or report. */
const { can } = useSession()
const { filters, change } = useFilters('for', 'import')
const forCount = computed(() => filters.value.for === 'count')
</script>

<template>
  <PageHead
    v-if="forCount"
    :title="$t('consoleImports.count.title')"
    :text="filters.import ? undefined : $t('consoleImports.count.lead')"
    :up="{ to: { name: 'console-stock' }, text: $t('consoleStock.title') }"
  />
  <PageHead
    v-else
    :title="$t('consoleImports.title')"
    :text="filters.import ? undefined : $t('consoleImports.lead')"
    :up="{ to: { name: 'console-products' }, text: $t('console.products') }"
  >
    <SecondaryButton v-if="!filters.import && can('CATALOGUE_WRITE')" :to="{ name: 'console-move' }">
      {{ $t('consoleMove.title') }}
    </SecondaryButton>
  </PageHead>
  <ImportJob
    v-if="filters.import"
    :id="filters.import"
    :key="filters.import"
    :home="{ name: 'console-import', query: forCount ? { for: 'count' } : {} }"
  />
  <div v-else class="space-y-10">
    <ol v-if="forCount" class="max-w-prose list-decimal space-y-2 pl-5 text-sm">
      <li v-for="step in ['export', 'fill', 'upload']" :key="step">{{ $t(`consoleImports.count.${step}`) }}</li>
    </ol>
    <ImportUpload v-if="can('CATALOGUE_WRITE')" @uploaded="change({ import: $event })" />
    <p v-if="forCount" class="max-w-prose text-sm text-muted">{{ $t('consoleImports.count.own') }}</p>
    <ExportSection v-else />
    <RecentImports />
  </div>
</template>
