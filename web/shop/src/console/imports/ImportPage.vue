<script setup lang="ts">
import { useSession } from '@/account/useSession'
import PageHead from '../parts/layout/PageHead.vue'
import { useFilters } from '../parts/lists/useFilters'
import ExportSection from './ExportSection.vue'
import ImportJob from './ImportJob.vue'
import ImportUpload from './ImportUpload.vue'
import RecentImports from './RecentImports.vue'

/** The import's id is in the URL, so a reload or a link shows the same preview, progress or report. */
const { can } = useSession()
const { filters, change } = useFilters('import')
</script>

<template>
  <PageHead
    :title="$t('consoleImports.title')"
    :text="filters.import ? undefined : $t('consoleImports.lead')"
    :up="{ to: { name: 'console-products' }, text: $t('console.products') }"
  >
    <UButton
      v-if="!filters.import && can('CATALOGUE_WRITE')"
      :to="{ name: 'console-move' }"
      color="neutral"
      variant="outline"
    >
      {{ $t('consoleMove.title') }}
    </UButton>
  </PageHead>
  <ImportJob v-if="filters.import" :id="filters.import" :key="filters.import" :home="{ name: 'console-import' }" />
  <div v-else class="space-y-10">
    <ImportUpload v-if="can('CATALOGUE_WRITE')" @uploaded="change({ import: $event })" />
    <ExportSection />
    <RecentImports />
  </div>
</template>
