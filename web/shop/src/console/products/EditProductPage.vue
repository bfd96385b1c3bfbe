<script setup lang="ts">
import { computed, ref, watchEffect } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { usePageTitle } from '@/app/usePageTitle'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import { useShop } from '@/shop/useShop'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useSession } from '@/account/useSession'
import AppPanels from '../apps/AppPanels.vue'
import type { RareActions } from '../parts/buttons/rareActions'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import PageHead from '../parts/layout/PageHead.vue'
import ListPriceNote from '../priceLists/ListPriceNote.vue'
import DeleteDialog from './DeleteDialog.vue'
import DuplicateDialog from './DuplicateDialog.vue'
import OutdatedTranslation from './OutdatedTranslation.vue'
import ProductEditor from './ProductEditor.vue'
import { statusOf } from './productForm'
import StatusTag from './StatusTag.vue'
import { useFirstVariant } from './useFirstVariant'
import { useProduct } from './useProducts'
import VariantsSection from './VariantsSection.vue'

/** The editor of a product. `id` is any of its variants, since orders and reports link by variant. */
const props = defineProps<{ id: string }>()
const { t } = useI18n()
const { can } = useSession()
const { shop } = useShop()
const router = useRouter()
const { product, error, fetching, refresh: reload } = useProduct(() => props.id)
const isLooking = useFirstVariant(
  () => props.id,
  () => !fetching.value && !error.value && !product.value,
)
const catalogLanguage = useCatalogLanguage()

const name = computed(() => (product.value?.group.options.length ? product.value?.group.name : product.value?.name))
usePageTitle(() => name.value)

const isDeleting = ref(false)
const isDuplicating = ref(false)
const isDirty = ref(false)
const scope = ref<'simple' | 'group'>('simple')
// A new scope replaces the form, so it waits until a save that adds the first option is complete.
watchEffect(() => {
  if (!isDirty.value) scope.value = product.value?.group.options.length ? 'group' : 'simple'
})

const actions = computed((): RareActions => [
  { label: t('consoleProducts.inShop'), icon: 'i-lucide-store', to: `/products/${props.id}` },
  shop.value.languages.length > 1 && {
    label: t('consoleProducts.translate'),
    icon: 'i-lucide-languages',
    to: { name: 'console-translations', query: { q: product.value?.group.id } },
  },
  can('CATALOGUE_WRITE') && {
    label: t('consoleProducts.duplicate.action'),
    icon: 'i-lucide-copy',
    disabled: isDirty.value,
    onSelect: () => (isDuplicating.value = true),
  },
  can('CATALOGUE_WRITE') && {
    label: t('consoleProducts.delete.action'),
    icon: 'i-lucide-trash-2',
    color: 'error',
    onSelect: () => (isDeleting.value = true),
  },
])
</script>

<template>
  <PageHead
    :title="name ?? $t('consoleProducts.product')"
    :lang="product ? catalogLanguage : undefined"
    :up="{ to: { name: 'console-products' }, text: $t('console.products') }"
    :more="product ? actions : undefined"
  >
    <template #beside>
      <StatusTag v-if="product" :status="statusOf(product.group)" :unlisted="product.unlisted" class="text-sm" />
    </template>
  </PageHead>
  <FaultNotice v-if="error && !product" :fault="error" @retry="reload" />
  <LoadingLines v-else-if="(fetching || isLooking) && !product" :count="8" />
  <p v-else-if="!product" class="border-t border-default py-10 text-muted">{{ $t('consoleProducts.unknown') }}</p>
  <div v-else :key="product.group.id" class="space-y-8">
    <OutdatedTranslation
      v-for="language in shop.languages.slice(1)"
      :key="`${language} ${product.version} ${product.group.version}`"
      :group-id="product.group.id"
      :language="language"
    />
    <ListPriceNote :key="`${product.id} ${product.version}`" :product-id="product.id" />
    <ProductEditor :key="scope" :product="product" :scope="scope" @dirty="isDirty = $event" @changed="reload">
      <template #variants="{ cells, form, refresh }">
        <VariantsSection
          :product="product"
          :cells="cells"
          :form="form"
          @changed="refresh"
          @replace="router.replace({ name: 'console-product', params: { id: $event } })"
        />
      </template>
      <template #default="{ refresh }">
        <AppPanels place="PRODUCT" :object-id="product.group.id" @ran="refresh" />
      </template>
    </ProductEditor>
    <DuplicateDialog v-if="isDuplicating" :group="product.group" @close="isDuplicating = false" />
    <DeleteDialog
      v-if="isDeleting"
      :id="product.group.id"
      kind="group"
      :name="name ?? ''"
      :text="$t('consoleProducts.delete.text', product.group.variantCount)"
      @close="isDeleting = false"
      @done="router.push({ name: 'console-products' })"
    />
  </div>
</template>
