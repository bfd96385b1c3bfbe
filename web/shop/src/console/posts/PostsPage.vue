<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import { useSession } from '@/account/useSession'
import { PostsQuery } from '@/blog/documents'
import { blogTitle, statusOf } from '@/blog/posts'
import { usePagedList } from '@/graphql/usePagedList'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useFormat } from '@/ui/useFormat'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import PageHead from '../parts/layout/PageHead.vue'
import DataTable from '../parts/lists/DataTable.vue'
import PageTurner from '../parts/lists/PageTurner.vue'
import { useFilters } from '../parts/lists/useFilters'

const { can } = useSession()
const { t } = useI18n()
const { date } = useFormat()
const { paging } = useFilters()
const { data, error, fetching, refresh } = usePolledQuery(
  { query: PostsQuery, variables: computed(() => ({ first: 50, after: paging.after })) },
  30_000,
)
const { nodes: rows, next } = usePagedList(() => data.value?.posts)
const columns = computed(() => [
  { id: 'title', header: t('consolePages.fields.title') },
  { id: 'blog', header: t('consolePosts.blog'), class: 'max-sm:hidden' },
  { id: 'status', header: t('consolePages.status') },
  { id: 'date', header: t('consolePosts.date'), numeric: true, class: 'max-md:hidden' },
])
</script>

<template>
  <PageHead :title="$t('consolePosts.title')" :text="$t('consolePosts.lead')">
    <UButton v-if="can('SETTINGS_WRITE')" icon="i-lucide-plus" :to="{ name: 'console-post-new' }">
      {{ $t('consolePosts.new') }}
    </UButton>
  </PageHead>
  <FaultNotice v-if="error" :fault="error" @retry="refresh" />
  <DataTable
    v-else
    :rows="rows"
    :columns="columns"
    :label="$t('consolePosts.title')"
    :row-key="({ id }) => id"
    :fetching="fetching"
    :empty="{ title: $t('consolePosts.empty'), text: $t('consolePosts.emptyText') }"
  >
    <template #title="{ row }">
      <RouterLink
        :to="{ name: 'console-post', params: { blog: row.blog, slug: row.slug } }"
        class="font-medium whitespace-normal text-primary hover:underline"
      >
        {{ row.title }}
      </RouterLink>
    </template>
    <template #blog="{ row }">{{ blogTitle(row.blog) }}</template>
    <template #status="{ row }">{{ $t(`consolePages.${statusOf(row)}`) }}</template>
    <template #date="{ row }">{{ date(row.publishedAt) }}</template>
  </DataTable>
  <PageTurner :paging="paging" :next="next" />
</template>
