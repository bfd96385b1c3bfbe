<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import { useSession } from '@/account/useSession'
import { PostsQuery } from '@/blog/documents'
import { blogTitle, statusOf } from '@/blog/posts'
import { useFormat } from '@/ui/useFormat'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import ListPage from '../parts/lists/ListPage.vue'
import { useFilters } from '../parts/lists/useFilters'
import { useList } from '../parts/lists/useList'

const { can } = useSession()
const { t } = useI18n()
const { date } = useFormat()
const { paging } = useFilters()
const variables = () => ({ first: 50, after: paging.after })
const list = useList(usePolledQuery({ query: PostsQuery, variables }, 30_000), (data) => data.posts)
const columns = computed(() => [
  { id: 'title', header: t('consolePages.fields.title') },
  { id: 'blog', header: t('consolePosts.blog'), class: 'max-sm:hidden' },
  { id: 'status', header: t('consolePages.status') },
  { id: 'date', header: t('consolePosts.date'), numeric: true, class: 'max-md:hidden' },
])
</script>

<template>
  <ListPage
    :title="$t('consolePosts.title')"
    :text="$t('consolePosts.lead')"
    :list="list"
    :paging="paging"
    :columns="columns"
    :empty="{ title: $t('consolePosts.empty'), text: $t('consolePosts.emptyText') }"
  >
    <template #buttons>
      <UButton v-if="can('SETTINGS_WRITE')" icon="i-lucide-plus" :to="{ name: 'console-post-new' }">
        {{ $t('consolePosts.new') }}
      </UButton>
    </template>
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
  </ListPage>
</template>
