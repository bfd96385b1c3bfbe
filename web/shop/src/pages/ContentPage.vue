<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { usePageTitle } from '@/app/usePageTitle'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import SectionList from '@/sections/SectionList.vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import PlainButton from '@/ui/PlainButton.vue'
import RichText from '@/ui/RichText.vue'
import { useFormat } from '@/ui/useFormat'
import { usePage } from './usePage'

/** A content page, or one version of the terms. */
const props = defineProps<{ slug?: string; version?: string }>()
const { t } = useI18n()
const { dateTime } = useFormat()
const contentLanguage = useCatalogLanguage()
const { page, sections, error, retry } = usePage(props)
const isMissing = computed(() => page.value === null && !error.value)
const title = computed(() => page.value?.title ?? t(isMissing.value ? 'app.notFound.title' : 'pages.page'))
usePageTitle(() => title.value)
</script>

<template>
  <article class="page pt-10 md:pt-14">
    <h1 :lang="page ? contentLanguage : undefined" class="text-title font-semibold wrap-anywhere text-highlighted">
      {{ title }}
    </h1>
    <template v-if="page">
      <p v-if="!page.published" class="mt-3 text-warning">{{ $t('pages.draft') }}</p>
      <p v-if="version" class="mt-3 text-muted">{{ $t('pages.version', { at: dateTime(page.updatedAt) }) }}</p>
      <RichText :html="page.html" :lang="contentLanguage" class="mt-8 max-w-prose text-toned empty:hidden" />
    </template>
    <FaultNotice v-else-if="error" :fault="error" class="mt-8" @retry="retry" />
    <template v-else-if="isMissing">
      <p class="mt-4 max-w-prose text-lg text-muted">{{ $t('app.notFound.text') }}</p>
      <PlainButton :to="{ name: 'home' }" size="lg" class="mt-8">{{ $t('app.notFound.home') }}</PlainButton>
    </template>
    <div v-else class="skeleton mt-8 h-40 max-w-prose" aria-hidden="true" />
  </article>
  <SectionList v-if="page" :key="slug" :sections="sections" titled />
</template>
