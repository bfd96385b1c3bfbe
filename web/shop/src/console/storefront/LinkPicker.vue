<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { blogTitle } from '@/blog/posts'
import SearchPicker from '../parts/forms/SearchPicker.vue'
import { useCategoryTree } from '../products/useProducts'
import { completedUrl } from './links'
import { useBlogs, useContentPages, useProductMatches } from './useTargets'

/** A field for a URL. Any other text searches the shop's pages, categories and products. */
defineProps<{ name: string; label: string }>()
const emit = defineEmits<{ pick: [title: string] }>()
const url = defineModel<string>({ required: true })
const { t } = useI18n()

const MAX_SHOWN = 100

const isSearch = (text: string) => !/^(\/|https?:|mailto:)/i.test(text)
const search = ref(url.value.trim())
const pages = useContentPages()
const blogs = useBlogs()
const { categories } = useCategoryTree()
const { products, fetching, error } = useProductMatches(() => (isSearch(search.value) ? search.value : ''))

const target = (kind: string, id: string, title: string, text = title) => ({ kind, id, title, text })

const targets = computed(() => {
  const external = completedUrl(search.value)
  const known = [
    target('page', '/', t('consoleStorefront.home')),
    target('page', '/products', t('consoleStorefront.link.products')),
    target('page', '/collections', t('consoleStorefront.link.categories')),
    ...(pages.value ?? []).map(({ slug, title, published }) =>
      target(published ? 'page' : 'draft', `/pages/${slug}`, title),
    ),
    ...blogs.value.map((blog) => target('page', `/blogs/${blog}`, blogTitle(blog))),
    ...categories.value.map(({ slug, name, path }) => target('category', `/collections/${slug}`, name, path)),
  ]
  return [
    ...(external ? [target('external', external, search.value, external)] : []),
    ...known.filter(({ text }) => text.toLowerCase().includes(search.value.toLowerCase())).slice(0, MAX_SHOWN),
    ...products.value.map(({ slug, name }) => target('product', `/products/${slug}`, name)),
  ]
})

function pick({ id, title }: ReturnType<typeof target>) {
  url.value = id
  emit('pick', title)
}
</script>

<template>
  <SearchPicker
    v-slot="{ item }"
    v-model:text="url"
    v-model:search="search"
    :name="name"
    :label="label"
    :placeholder="$t('consoleStorefront.link.placeholder')"
    :results="{ rows: targets, fetching, error }"
    :opens-for="isSearch"
    :maxlength="2048"
    @pick="pick"
  >
    <span class="flex items-baseline justify-between gap-3">
      {{ item.text }}
      <span class="shrink-0 text-xs text-toned">{{ $t(`consoleStorefront.link.kinds.${item.kind}`) }}</span>
    </span>
  </SearchPicker>
</template>
