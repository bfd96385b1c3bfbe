<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { usePageTitle } from '@/app/usePageTitle'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import { useShop } from '@/shop/useShop'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useSession } from '@/account/useSession'
import AppPanels from '../apps/AppPanels.vue'
import QuietButton from '../parts/buttons/QuietButton.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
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
const { can } = useSession()
const { shop } = useShop()
const router = useRouter()
const { product, error, fetching, refresh: reload } = useProduct(() => props.id)
const isLooking = useFirstVariant(
  () => props.id,
  () => !fetching.value && !error.value && !product.value,
)
const catalogLanguage = useCatalogLanguage()

const scope = computed(() => (product.value?.group.options.length ? 'group' : 'simple'))
const name = computed(() => (scope.value === 'group' ? product.value?.group.name : product.value?.name))
usePageTitle(() => name.value)

const isDeleting = ref(false)
const isDuplicating = ref(false)
const isDirty = ref(false)
</script>

<template>
  <PageHead
    :title="name ?? $t('consoleProducts.product')"
    :lang="product ? catalogLanguage : undefined"
    :up="{ to: { name: 'console-products' }, text: $t('console.products') }"
  >
    <template #beside>
      <StatusTag v-if="product" :status="statusOf(product.group)" :unlisted="product.unlisted" class="text-sm" />
    </template>
    <template v-if="product" #default>
      <QuietButton :to="`/products/${product.id}`" icon="i-lucide-store">
        {{ $t('consoleProducts.inShop') }}
      </QuietButton>
      <QuietButton
        v-if="shop.languages.length > 1"
        :to="{ name: 'console-translations', query: { q: product.group.id } }"
      >
        {{ $t('consoleProducts.translate') }}
      </QuietButton>
      <SecondaryButton
        v-if="can('CATALOGUE_WRITE')"
        icon="i-lucide-copy"
        :disabled="isDirty"
        @click="isDuplicating = true"
      >
        {{ $t('consoleProducts.duplicate.action') }}
      </SecondaryButton>
      <SecondaryButton v-if="can('CATALOGUE_WRITE')" icon="i-lucide-trash-2" @click="isDeleting = true">
        {{ $t('consoleProducts.delete.action') }}
      </SecondaryButton>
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
    <ProductEditor
      :key="scope"
      v-slot="{ cells, refresh }"
      :product="product"
      :scope="scope"
      @dirty="isDirty = $event"
      @changed="reload"
    >
      <VariantsSection
        :product="product"
        :cells="cells"
        :has-unsaved-changes="isDirty"
        class="border-t border-default pt-5"
        @changed="refresh"
        @replace="router.replace({ name: 'console-product', params: { id: $event } })"
      />
      <AppPanels place="PRODUCT" :object-id="product.group.id" @ran="refresh" />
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
