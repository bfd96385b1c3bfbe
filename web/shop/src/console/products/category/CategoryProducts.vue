<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import FaultNotice from '@/ui/FaultNotice.vue'
import MoneyText from '@/ui/MoneyText.vue'
import ProductImage from '@/ui/ProductImage.vue'
import SelectField from '@/ui/SelectField.vue'
import SecondaryButton from '../../parts/buttons/SecondaryButton.vue'
import LoadingLines from '../../parts/layout/LoadingLines.vue'
import SectionHead from '../../parts/layout/SectionHead.vue'
import SortableList from '../../parts/lists/SortableList.vue'
import { useLacks } from '../../parts/access/useLacks'
import { statusOf } from '../productForm'
import StatusTag from '../StatusTag.vue'
import { MAX_ORDERED, SORTS } from './categoryForm'
import type { Category, CategoryForm } from './categoryForm'
import { useMembers } from './useCategory'

/** A category's products in the order that the form would save. Give it a new key after saving. */
const props = defineProps<{ category: Category }>()
const order = defineModel<CategoryForm['order']>({ required: true })
const { t } = useI18n()
const catalogLanguage = useCatalogLanguage()
const isReadOnly = useLacks('CATALOGUE_WRITE')

const { members, total, next, error, fetching, refresh, more } = useMembers(props.category.id, () => {
  if (order.value.sort !== 'MANUAL') return order.value.sort
  return props.category.sort === 'MANUAL' ? null : 'NEWEST'
})
const sorts = computed(() => SORTS.map((value) => ({ value, text: t(`consoleProducts.categoryPage.sorts.${value}`) })))

const shown = computed({
  get() {
    const ranks = new Map(order.value.sort === 'MANUAL' ? order.value.ids.map((id, rank) => [id, rank]) : [])
    return [...members.value].sort((a, b) => (ranks.get(a.id) ?? MAX_ORDERED) - (ranks.get(b.id) ?? MAX_ORDERED))
  },
  // Products that are not loaded keep their order, after the others.
  set: (moved) =>
    (order.value.ids = [...new Set([...moved.map(({ id }) => id), ...order.value.ids])].slice(0, MAX_ORDERED)),
})
</script>

<template>
  <section class="min-w-0 space-y-3 border-t border-default pt-5">
    <SectionHead :title="$t('console.products')" :count="total ?? undefined" />
    <p class="text-sm text-muted">{{ $t('consoleProducts.categoryPage.addHelp') }}</p>
    <SelectField
      v-model="order.sort"
      :label="$t('consoleProducts.categoryPage.sort')"
      :options="sorts"
      class="max-w-64"
    />
    <SortableList
      v-slot="{ item }"
      v-model="shown"
      :label="$t('console.products')"
      :name-of="({ name }) => name"
      :readonly="isReadOnly || order.sort !== 'MANUAL'"
    >
      <ProductImage :src="item.imageUrl" class="size-10 shrink-0 rounded" />
      <span :lang="catalogLanguage" class="mx-3 min-w-0 flex-1 font-medium wrap-anywhere text-highlighted">
        {{ item.name }}
      </span>
      <StatusTag v-if="statusOf(item) === 'draft'" status="draft" class="mr-3" />
      <MoneyText v-if="item.minPrice" :value="item.minPrice" class="mr-3 text-muted max-sm:hidden" />
    </SortableList>
    <FaultNotice v-if="error" :fault="error" @retry="refresh" />
    <LoadingLines v-else-if="fetching && shown.length === 0" :count="5" />
    <SecondaryButton v-else-if="next && shown.length < MAX_ORDERED" size="sm" @click="fetching || more()">
      {{ $t('consoleProducts.preview.more') }}
    </SecondaryButton>
  </section>
</template>
