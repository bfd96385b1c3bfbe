<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { usePageTitle } from '@/app/usePageTitle'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import { useShop } from '@/shop/useShop'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useSession } from '@/account/useSession'
import MetadataSection from '../metadata/MetadataSection.vue'
import PageHead from '../parts/layout/PageHead.vue'
import ListPriceNote from '../priceLists/ListPriceNote.vue'
import BundleSection from './bundle/BundleSection.vue'
import CustomFieldsSection from './CustomFieldsSection.vue'
import DeleteDialog from './DeleteDialog.vue'
import DuplicateDialog from './DuplicateDialog.vue'
import EditProductForm from './EditProductForm.vue'
import FilesSection from './files/FilesSection.vue'
import InputsSection from './inputs/InputsSection.vue'
import PriceHistory from './PriceHistory.vue'
import { isBundle, statusOf } from './productForm'
import SafetySection from './SafetySection.vue'
import StatusTag from './StatusTag.vue'
import StockPanel from './StockPanel.vue'
import { useProduct } from './useProducts'
import VariantsSection from './VariantsSection.vue'

/** The editor of a product. `id` is any of its variants, since orders and reports link by variant. */
const props = defineProps<{ id: string }>()
const { can } = useSession()
const { shop } = useShop()
const router = useRouter()
const { product, error, fetching, retry } = useProduct(() => props.id)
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
      <UButton :to="`/products/${product.id}`" color="neutral" variant="ghost" icon="i-lucide-store">
        {{ $t('consoleProducts.inShop') }}
      </UButton>
      <UButton
        v-if="shop.languages.length > 1"
        :to="{ name: 'console-translations', query: { q: product.group.id } }"
        color="neutral"
        variant="ghost"
      >
        {{ $t('consoleProducts.translate') }}
      </UButton>
      <UButton
        v-if="can('CATALOGUE_WRITE')"
        color="neutral"
        variant="outline"
        icon="i-lucide-copy"
        :disabled="isDirty"
        @click="isDuplicating = true"
      >
        {{ $t('consoleProducts.duplicate.action') }}
      </UButton>
      <UButton
        v-if="can('CATALOGUE_WRITE')"
        color="neutral"
        variant="outline"
        icon="i-lucide-trash-2"
        @click="isDeleting = true"
      >
        {{ $t('consoleProducts.delete.action') }}
      </UButton>
    </template>
  </PageHead>
  <FaultNotice v-if="error && !product" :fault="error" @retry="retry" />
  <div v-else-if="fetching && !product" aria-hidden="true" class="max-w-2xl space-y-5">
    <USkeleton v-for="index in 5" :key="index" class="h-12 w-full" />
  </div>
  <p v-else-if="!product" class="border-t border-default py-10 text-muted">{{ $t('consoleProducts.unknown') }}</p>
  <div v-else :key="product.group.id" class="space-y-8">
    <ListPriceNote :key="`${product.id} ${product.version}`" :product-id="product.id" />
    <EditProductForm :key="scope" :product="product" :scope="scope" @dirty="isDirty = $event">
      <VariantsSection
        :product="product"
        :has-unsaved-changes="isDirty"
        class="border-t border-default pt-5"
        @changed="retry"
        @replace="router.replace({ name: 'console-product', params: { id: $event } })"
      />
      <FilesSection
        v-if="scope === 'simple'"
        :product="product"
        class="border-t border-default pt-5"
        @changed="retry"
      />
      <InputsSection :id="product.id" :currency="product.price.currencyCode" @saved="retry" />
    </EditProductForm>
    <div v-if="scope === 'simple'" class="grid gap-x-12 gap-y-8 md:grid-cols-2">
      <StockPanel v-if="product.stockPolicy !== 'UNTRACKED' && !isBundle(product)" :id="product.id" />
      <PriceHistory :product="product" />
    </div>
    <BundleSection v-if="scope === 'simple'" :product="product" class="border-t border-default pt-5" @changed="retry" />
    <CustomFieldsSection :group-id="product.group.id" @saved="retry" />
    <SafetySection :group="product.group" />
    <MetadataSection
      v-if="scope === 'simple'"
      :id="product.id"
      owner="product"
      class="border-t border-default pt-5"
      @saved="retry"
    />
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
