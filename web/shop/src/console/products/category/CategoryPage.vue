<script setup lang="ts">
import { usePageTitle } from '@/app/usePageTitle'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import FaultNotice from '@/ui/FaultNotice.vue'
import QuietButton from '../../parts/buttons/QuietButton.vue'
import SecondaryButton from '../../parts/buttons/SecondaryButton.vue'
import LoadingLines from '../../parts/layout/LoadingLines.vue'
import PageHead from '../../parts/layout/PageHead.vue'
import ReadOnlyUnless from '../../parts/access/ReadOnlyUnless.vue'
import CategoryEditor from './CategoryEditor.vue'
import { useCategory } from './useCategory'

const props = defineProps<{ id: string }>()
const catalogLanguage = useCatalogLanguage()
const { category, error, fetching, refresh } = useCategory(() => props.id)
usePageTitle(() => category.value?.name)
</script>

<template>
  <PageHead
    :title="category?.name ?? $t('consoleProducts.categoryPage.title')"
    :lang="category ? catalogLanguage : undefined"
    :up="{ to: { name: 'console-categories' }, text: $t('console.categories') }"
  >
    <template v-if="category" #default>
      <QuietButton :to="`/collections/${category.slug}`" target="_blank" icon="i-lucide-external-link">
        {{ $t('consoleProducts.inShop') }}
      </QuietButton>
      <SecondaryButton :to="{ name: 'console-products', query: { category: id } }">
        {{ $t('consoleProducts.categories.toProducts') }}
      </SecondaryButton>
    </template>
  </PageHead>
  <ReadOnlyUnless v-if="category" permission="CATALOGUE_WRITE">
    <CategoryEditor :key="category.id" :category="category" />
  </ReadOnlyUnless>
  <FaultNotice v-else-if="error" :fault="error" @retry="refresh" />
  <LoadingLines v-else-if="fetching" :count="8" />
  <p v-else class="border-t border-default py-10 text-muted">{{ $t('console.errors.CATEGORY_NOT_FOUND') }}</p>
</template>
