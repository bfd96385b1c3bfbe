<script setup lang="ts">
import { useQuery } from '@urql/vue'
import { computed, watch } from 'vue'
import { RouterLink, useRoute } from 'vue-router'
import NotFoundPage from '@/app/NotFoundPage.vue'
import { useMenus } from '@/app/shell/useMenus'
import { usePageTitle } from '@/app/usePageTitle'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import { usePagedList } from '@/graphql/usePagedList'
import FaultNotice from '@/ui/FaultNotice.vue'
import { SIZES, srcsetOf } from '@/ui/imageSizes'
import PageTurns from '@/ui/PageTurns.vue'
import RichText from '@/ui/RichText.vue'
import { useFormat } from '@/ui/useFormat'
import { PostQuery, PostsQuery } from './documents'
import { blogTitle, statusOf } from './posts'

/** A blog's list, or one of its posts. */
const props = defineProps<{ blog: string; slug?: string }>()
const route = useRoute()
const { date } = useFormat()
const { main, footer } = useMenus()
const lang = useCatalogLanguage()
const after = computed(() => String(route.query.after ?? ''))
const requestPolicy = 'network-only'
const list = useQuery({
  query: PostsQuery,
  variables: computed(() => ({ blog: props.blog, first: 12, after: after.value || null })),
  pause: computed(() => Boolean(props.slug)),
  requestPolicy,
})
const one = useQuery({
  query: PostQuery,
  variables: computed(() => ({ blog: props.blog, slug: props.slug ?? '' })),
  pause: computed(() => !props.slug),
  requestPolicy,
})
const active = computed(() => (props.slug ? one : list))
const post = computed(() => (props.slug && !one.fetching.value ? one.data.value?.post : undefined))
const posts = computed(() => (props.slug || list.fetching.value ? undefined : list.data.value?.posts))
const { nodes: entries, next } = usePagedList(() => posts.value)
const isMissing = computed(() => !active.value.error.value && (post.value === null || posts.value?.edges.length === 0))
const links = computed(() => [...main.value, ...footer.value].flatMap((item) => [item, ...item.items]))
const title = computed(
  () => links.value.find(({ url }) => url === `/blogs/${props.blog}`)?.title ?? blogTitle(props.blog),
)
usePageTitle(() => post.value?.title ?? title.value)

// The server may have a redirect or a feed at this path.
watch(
  isMissing,
  (missing) =>
    missing &&
    new URL(performance.getEntriesByType('navigation')[0]?.name ?? location.href).pathname !== location.pathname &&
    location.reload(),
  { flush: 'post' },
)
</script>

<template>
  <NotFoundPage v-if="isMissing" />
  <article v-else class="page pt-10 wrap-anywhere md:pt-14" :class="{ 'max-w-3xl': slug }">
    <RouterLink
      v-if="slug"
      :to="{ name: 'blog', params: { blog } }"
      class="mb-3 inline-block text-primary hover:underline"
    >
      {{ title }}
    </RouterLink>
    <h1 :lang="lang" class="text-title font-semibold text-highlighted">{{ post?.title ?? title }}</h1>
    <FaultNotice v-if="active.error.value" :fault="active.error.value" class="mt-8" @retry="active.executeQuery()" />
    <template v-else-if="post">
      <p class="mt-3 text-muted">{{ [date(post.publishedAt), post.author].filter(Boolean).join(' · ') }}</p>
      <p v-if="statusOf(post) !== 'published'" class="mt-3 text-warning">{{ $t('pages.draft') }}</p>
      <img
        v-if="post.imageUrl"
        :src="post.imageUrl"
        :srcset="srcsetOf(post.imageUrl)"
        :sizes="SIZES.banner"
        alt=""
        class="mt-8 w-full rounded-lg"
      />
      <RichText :html="post.html" :lang="lang" class="mt-8 text-toned" />
    </template>
    <template v-else-if="posts">
      <ul class="my-10 grid gap-x-8 gap-y-12 sm:grid-cols-2 lg:grid-cols-3">
        <li v-for="node in entries" :key="node.id" class="space-y-2">
          <RouterLink :to="{ name: 'post', params: { blog, slug: node.slug } }" class="block hover:underline">
            <img
              v-if="node.imageUrl"
              :src="node.imageUrl"
              :srcset="srcsetOf(node.imageUrl)"
              :sizes="SIZES.large"
              alt=""
              loading="lazy"
              class="mb-4 aspect-3/2 w-full rounded-lg object-cover"
            />
            <h2 :lang="lang" class="text-xl font-semibold text-highlighted">{{ node.title }}</h2>
          </RouterLink>
          <p class="text-sm text-muted">
            {{ statusOf(node) === 'published' ? date(node.publishedAt) : $t('pages.draft') }}
          </p>
          <p :lang="lang" class="text-toned">{{ node.summary }}</p>
        </li>
      </ul>
      <PageTurns
        :after="after"
        :next="next"
        :page-at="(cursor) => ({ query: { after: cursor || undefined } })"
        :label="title"
        :texts="{ first: $t('pages.blog.first'), previous: $t('pages.blog.previous'), next: $t('pages.blog.next') }"
      />
    </template>
    <div v-else class="skeleton mt-8 h-40" aria-hidden="true" />
  </article>
</template>
