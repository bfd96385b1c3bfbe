<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import { useSession } from '@/account/useSession'
import ListPage from '../parts/lists/ListPage.vue'
import { useList } from '../parts/lists/useList'
import TimeText from '../parts/time/TimeText.vue'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { PageTableQuery } from './documents'

const EVERY_MS = 10_000

const { can } = useSession()
const { t } = useI18n()
const list = useList(usePolledQuery({ query: PageTableQuery }, EVERY_MS), (data) => data.pages)

const columns = computed(() => [
  { id: 'title', header: t('consolePages.fields.title') },
  { id: 'kind', header: t('consolePages.fields.kind'), class: 'max-sm:hidden' },
  { id: 'status', header: t('consolePages.status') },
  { id: 'updated', header: t('consolePages.updated'), numeric: true, class: 'max-md:hidden' },
])
</script>

<template>
  <ListPage
    :title="$t('consolePages.title')"
    :text="$t('consolePages.lead')"
    :list="list"
    :columns="columns"
    :empty="{ title: $t('consolePages.empty.title'), text: $t('consolePages.empty.text') }"
    :row-key="(page) => page.slug"
  >
    <template #buttons>
      <UButton v-if="can('SETTINGS_WRITE')" icon="i-lucide-plus" :to="{ name: 'console-page-new' }">
        {{ $t('consolePages.new') }}
      </UButton>
    </template>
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
  </ListPage>
</template>
