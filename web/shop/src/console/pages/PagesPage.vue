<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import type { ResultOf } from '@/graphql/tada'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useSession } from '@/account/useSession'
import DataTable from '../parts/lists/DataTable.vue'
import PageHead from '../parts/layout/PageHead.vue'
import TimeText from '../parts/time/TimeText.vue'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { PageTableQuery } from './documents'

type Row = ResultOf<typeof PageTableQuery>['pages'][number]

const EVERY_MS = 10_000

const { can } = useSession()
const { t } = useI18n()
const { data, error, fetching, refresh } = usePolledQuery({ query: PageTableQuery, variables: {} }, EVERY_MS)
const rows = computed(() => data.value?.pages ?? [])
const keyOf = ({ slug }: Row) => slug

const columns = computed(() => [
  { id: 'title', header: t('consolePages.fields.title') },
  { id: 'kind', header: t('consolePages.fields.kind'), class: 'max-sm:hidden' },
  { id: 'status', header: t('consolePages.status') },
  { id: 'updated', header: t('consolePages.updated'), numeric: true, class: 'max-md:hidden' },
])
</script>

<template>
  <PageHead :title="$t('consolePages.title')" :text="$t('consolePages.lead')">
    <UButton v-if="can('SETTINGS_WRITE')" icon="i-lucide-plus" :to="{ name: 'console-page-new' }">
      {{ $t('consolePages.new') }}
    </UButton>
  </PageHead>
  <FaultNotice v-if="error && rows.length === 0" :fault="error" @retry="refresh" />
  <DataTable
    v-else
    :rows="rows"
    :columns="columns"
    :label="$t('consolePages.title')"
    :row-key="keyOf"
    :fetching="fetching"
    :empty="{ title: $t('consolePages.empty.title'), text: $t('consolePages.empty.text') }"
  >
    <template #title="{ row }">
      <RouterLink
        :to="{ name: 'console-page', params: { slug: row.slug } }"
        class="font-medium whitespace-normal text-primary hover:underline"
      >
        {{ row.title }}
      </RouterLink>
    </template>
    <template #kind="{ row }">{{ $t(`consolePages.kinds.${row.kind}`) }}</template>
    <template #status="{ row }">{{ $t(row.published ? 'consolePages.published' : 'consolePages.draft') }}</template>
    <template #updated="{ row }"><TimeText :at="row.updatedAt" class="text-muted" /></template>
  </DataTable>
</template>
