<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import FaultNotice from '@/ui/FaultNotice.vue'
import SelectField from '@/ui/SelectField.vue'
import QuietButton from '../parts/buttons/QuietButton.vue'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import PageHead from '../parts/layout/PageHead.vue'
import { useFilters } from '../parts/lists/useFilters'
import { useSettings } from '../settings/useSettings'
import StorefrontEditor from './StorefrontEditor.vue'
import { SHARED_PAGES, useContentPages, useExample } from './useTargets'

const { t } = useI18n()
const { filters, change } = useFilters('page')
const { settings, error, refresh } = useSettings()
const pages = useContentPages()

const slug = computed(() => filters.value.page)
const options = computed(() => [
  { value: '', text: t('consoleStorefront.home') },
  ...[...SHARED_PAGES].map(([value, type]) => ({ value, text: t(`consoleStorefront.shared.${type}`) })),
  ...(pages.value ?? []).map((page) => ({ value: page.slug, text: page.title })),
])
const isMissing = computed(() => pages.value && !options.value.some(({ value }) => value === slug.value))
const example = useExample(() => slug.value)
const shopPath = computed(() => {
  if (example.value) return `/${example.value.type === 'product' ? 'products' : 'collections'}/${example.value.slug}`
  return slug.value && !SHARED_PAGES.has(slug.value) ? `/pages/${encodeURIComponent(slug.value)}` : '/'
})

const selected = ref('')
watch(slug, (now) => (selected.value = now), { immediate: true })

async function open(page: string) {
  await change({ page })
  // The user may have chosen to stay with unsaved changes.
  selected.value = slug.value
}
</script>

<template>
  <PageHead :title="$t('consoleStorefront.title')">
    <SelectField
      v-model="selected"
      :label="$t('consoleStorefront.link.kinds.page')"
      :options="options"
      label-hidden
      class="w-44"
      @update:model-value="open"
    />
    <QuietButton :to="shopPath" target="_blank" icon="i-lucide-external-link">
      {{ $t('consoleProducts.inShop') }}
    </QuietButton>
  </PageHead>
  <p v-if="isMissing" class="border-t border-default py-10 text-muted">{{ $t('console.errors.PAGE_NOT_FOUND') }}</p>
  <StorefrontEditor v-else-if="settings" :key="slug" :slug="slug" :settings="settings" />
  <FaultNotice v-else-if="error" :fault="error" @retry="refresh" />
  <LoadingLines v-else :count="8" />
</template>
