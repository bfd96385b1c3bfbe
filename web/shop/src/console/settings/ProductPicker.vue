<script setup lang="ts">
import { useI18n } from 'vue-i18n'
import { useFeatured } from '@/catalog/useFeatured'
import ProductSearch from '../products/ProductSearch.vue'
import { MAX_FEATURED } from './settingsForm'

/** The featured products in their order, and a search that adds more. */
const chosen = defineModel<string[]>({ required: true })
const { t } = useI18n()
const { products, fetching } = useFeatured(() => chosen.value)

const nameOf = (wanted: string) =>
  products.value.find(({ id }) => id === wanted)?.group?.name ?? t(fetching.value ? 'console.loading' : 'consoleSettings.products.deleted')
</script>

<template>
  <ProductSearch
    :label="$t('consoleSettings.fields.featuredProductIds')"
    :search-label="$t('consoleSettings.products.search')"
    :chosen="chosen.map((id) => ({ id, name: nameOf(id) }))"
    :max="MAX_FEATURED"
    @add="chosen = [...chosen, $event]"
    @remove="chosen = chosen.filter((id) => id !== $event)"
  />
</template>
