<script setup lang="ts">
import { computed, defineAsyncComponent, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import { usePageDescription } from '@/app/usePageDescription'
import { usePageTitle } from '@/app/usePageTitle'
import { track } from '@/tracking/track'
import { ProductReviews, StarRating } from '@/reviews/parts'
import SectionList from '@/sections/SectionList.vue'
import { useSectionsAround } from '@/sections/useSectionsAround'
import FaultNotice from '@/ui/FaultNotice.vue'
import PlainButton from '@/ui/PlainButton.vue'
import RichText from '@/ui/RichText.vue'
import { useFormat } from '@/ui/useFormat'
import { useStructuredData } from '@/ui/useStructuredData'
import { addBundle } from '@/app/i18n'
import { checkoutTexts } from '@/checkout/texts'
import { useShop } from '@/shop/useShop'
import BuyBox from './BuyBox.vue'
import CategoryPath from './CategoryPath.vue'
import { pathTo } from './categoryTree'
import OptionPicker from './OptionPicker.vue'
import PictureGallery from './PictureGallery.vue'
import PriceNote from './PriceNote.vue'
import ProductGrid from './ProductGrid.vue'
import ProductTags from './ProductTags.vue'
import SalePrice from './SalePrice.vue'
import ShippingNote from './ShippingNote.vue'
import StockNote from './StockNote.vue'
import { structuredProduct } from './structuredProduct'
import UnitPrice from './UnitPrice.vue'
import { useCategories } from './useCatalog'
import { useCatalogLanguage } from './useCatalogLanguage'
import { useOffers } from './useOffers'
import { useProduct } from './useProduct'

const props = defineProps<{ slug: string }>()

const FieldList = defineAsyncComponent(() => import('./details/FieldList.vue'))
const BundleList = defineAsyncComponent(() => import('./details/BundleList.vue'))
const { shop } = useShop()
const StockRequest = defineAsyncComponent(() =>
  addBundle(checkoutTexts).then(() => import('@/reminders/StockRequest.vue')),
)
const PriceTiers = defineAsyncComponent(() => import('@/markets/PriceTiers.vue'))

const { t } = useI18n()
const { product, variants, variant, details, awaitsDetails, choose, isGone, error, waiting, retry } = useProduct(
  () => props.slug,
)
const { above, below, isUnsettled } = useSectionsAround('product', () => props.slug)
const { categories } = useCategories()
const catalogLanguage = useCatalogLanguage()
const { money, formatDate } = useFormat()
const offers = useOffers(product)
const offer = computed(() => offers.value.find(({ productId }) => productId === variant.value?.id))

const SAFETY_FIELDS = ['manufacturer', 'safetyInformation'] as const

/** A name with more characters is set smaller. */
const LONG_NAME = 32

/** Plain text is written with blank lines between paragraphs. */
const paragraphs = computed(() => details.value?.description?.split(/\n\s*\n/) ?? [])

watch(
  () => variant.value?.id,
  () => track((events) => variant.value && events.viewed(variant.value, product.value?.id)),
  { immediate: true },
)
usePageTitle(() => {
  if (product.value?.seoTitle) return { whole: product.value.seoTitle }
  return product.value?.name ?? (isGone.value ? t('catalog.product.gone.title') : undefined)
})
usePageDescription(() => product.value?.seoDescription)
useStructuredData(
  () =>
    product.value && structuredProduct(product.value, details.value?.description, window.location.origin, offers.value),
)
</script>

<template>
  <SectionList v-if="!isGone" :sections="above" titled />
  <div class="product-page page pt-5 md:pt-6" :class="{ 'opacity-0': isUnsettled }" data-section>
    <template v-if="product && variant">
      <CategoryPath :path="pathTo(categories, variant.category?.id)" class="mb-4" />

      <article :key="product.id" class="product-columns" :aria-busy="awaitsDetails">
        <PictureGallery
          :images="product.images"
          :featured="variant.imageUrl"
          :name="product.name"
          :alts="product.imageAlts"
          class="min-w-0 md:sticky md:top-24"
        />
        <div class="product-info min-w-0">
          <RouterLink
            v-if="variant.brand"
            :to="{ name: 'products', query: { brand: variant.brand } }"
            :lang="catalogLanguage"
            class="mb-1 inline-block py-1 text-sm font-medium text-muted underline-offset-4 [overflow-wrap:anywhere] hover:underline"
          >
            {{ variant.brand }}
          </RouterLink>
          <h1
            :lang="catalogLanguage"
            class="font-semibold text-highlighted [overflow-wrap:anywhere]"
            :class="product.name.length > LONG_NAME ? 'text-heading' : 'text-title'"
          >
            {{ product.name }}
          </h1>
          <a v-if="product.rating?.average" href="#reviews" class="mt-2 block min-h-6 w-fit">
            <StarRating :value="product.rating.average" :count="product.rating.count" />
          </a>
          <!-- Announced when another variant is chosen. -->
          <div aria-live="polite" aria-atomic="true">
            <p v-if="variant.netPrice" class="mt-4 -mb-3 text-heading">
              {{ $t('catalog.price.net', { price: money(variant.netPrice) }) }}
            </p>
            <p class="product-price mt-4 flex flex-wrap items-baseline gap-x-4">
              <SalePrice
                :price="variant.price"
                :compare-at-price="variant.compareAtPrice"
                :class="{ 'text-heading': !variant.netPrice }"
              />
              <span
                v-if="variant.compareAtPrice"
                class="self-center rounded-full bg-error px-2.5 py-0.5 text-xs font-medium text-inverted"
              >
                {{ $t('catalog.price.badge') }}
              </span>
              <UnitPrice v-if="variant.unitPrice" :value="variant.unitPrice" />
            </p>
            <p v-if="variant.giftCard" class="mt-1 text-sm text-muted">{{ $t('catalog.price.giftCard') }}</p>
            <PriceNote
              v-else
              :tax-only="!variant.requiresShipping"
              :currency-code="variant.price.currencyCode"
              class="mt-1"
            />
            <p v-if="offer?.priceWithAddedTax" class="mt-1 text-lg font-semibold text-highlighted">
              {{
                $t(shop.sameNetPrices ? 'catalog.price.local' : 'catalog.price.gross', {
                  price: money(offer.priceWithAddedTax),
                })
              }}
            </p>
            <p v-if="variant.lowestPriorPrice" class="mt-1 text-sm text-muted">
              {{ $t('catalog.price.lowestPrior', { price: money(variant.lowestPriorPrice) }) }}
            </p>
            <p v-if="variant.draft" class="mt-4 text-warning">{{ $t('catalog.product.draft') }}</p>
            <StockNote v-else :stock="variant" class="mt-4" />
            <p v-if="offer?.backorderDate" class="mt-1 text-sm text-muted">
              {{
                $t('catalog.stock.backorderDate', {
                  date: formatDate(offer.backorderDate, { dateStyle: 'long', timeZone: 'UTC' }),
                })
              }}
            </p>
            <p v-if="variant.download" class="stock-note mt-1 flex items-center gap-2 text-toned">
              <UIcon name="i-lucide-download" class="size-4 shrink-0" />
              {{ $t(variant.requiresShipping ? 'catalog.product.withDownload' : 'catalog.product.download') }}
            </p>
            <p v-if="variant.finalSale" class="mt-1 text-sm text-toned">{{ $t('catalog.product.finalSale') }}</p>
          </div>
          <ShippingNote
            v-if="variant.requiresShipping"
            :method="offer?.shipping"
            :in-stock="variant.availability === 'IN_STOCK'"
          />
          <OptionPicker
            v-if="product.options.length > 0"
            :options="product.options"
            :swatches="product.swatches"
            :variants="variants"
            :variant="variant"
            class="mt-6"
            @choose="choose"
          />
          <BuyBox :variant="variant" :inputs="product.inputs" :options="product.options" class="mt-7" />
          <StockRequest
            v-if="shop.reminders.backInStock && !variant.inStock && !variant.draft"
            :key="variant.id"
            :product-id="variant.id"
          />
          <BundleList
            v-if="details?.id === variant.id && details.components.length > 0"
            :components="details.components"
          />
          <PriceTiers
            v-if="details?.id === variant.id && details.priceTiers.length > 0"
            :variant="variant"
            :tiers="details.priceTiers"
          />
          <div
            :lang="catalogLanguage"
            class="product-text mt-4 max-w-prose space-y-4 text-toned [overflow-wrap:anywhere]"
          >
            <RichText v-if="product.descriptionHtml" :html="product.descriptionHtml" />
            <template v-else>
              <p v-for="(paragraph, index) in paragraphs" :key="index" class="whitespace-pre-line">{{ paragraph }}</p>
            </template>
          </div>
          <template v-if="details">
            <FieldList v-if="details.fields.length > 0" :fields="details.fields" :lang="catalogLanguage" />
            <section
              v-for="field in SAFETY_FIELDS.filter((name) => details?.group?.[name])"
              :key="field"
              class="mt-7 text-sm"
            >
              <h2 class="font-semibold text-highlighted">{{ $t(`catalog.product.${field}`) }}</h2>
              <p :lang="catalogLanguage" class="mt-1 max-w-prose whitespace-pre-line wrap-anywhere text-toned">
                {{ details.group?.[field] }}
              </p>
            </section>
            <p class="mt-7 border-t border-default pt-4 text-sm text-muted [overflow-wrap:anywhere]">
              {{ $t('catalog.product.sku', { sku: variant.sku }) }}
            </p>
            <ProductTags :tags="details.tags" :labels="details.tagLabels" class="mt-4" />
          </template>
        </div>
      </article>

      <ProductReviews
        v-if="product.rating?.average"
        :key="product.slug"
        :group-id="product.id"
        :average="product.rating.average"
        :count="product.rating.count"
      />
      <section
        v-if="details && details.related.length > 0"
        class="mt-20 border-t border-default pt-12 md:mt-28 md:pt-16"
      >
        <h2 class="mb-8 text-heading font-semibold text-highlighted">{{ $t('catalog.product.related') }}</h2>
        <ProductGrid :products="details.related" />
      </section>
    </template>

    <FaultNotice v-else-if="error" :fault="error" class="my-16" @retry="retry" />

    <div v-else-if="isGone" class="py-20 md:py-32">
      <h1 class="text-title font-semibold text-highlighted">{{ $t('catalog.product.gone.title') }}</h1>
      <p class="mt-4 max-w-prose text-lg text-muted">{{ $t('catalog.product.gone.text') }}</p>
      <PlainButton :to="{ name: 'products' }" size="lg" class="mt-8">{{ $t('catalog.shopAll') }}</PlainButton>
    </div>

    <div v-else class="product-columns pt-11" :aria-busy="waiting">
      <p class="sr-only" role="status">{{ $t('catalog.product.loading') }}</p>
      <div class="skeleton aspect-square w-full" />
      <div class="space-y-5">
        <div class="skeleton h-12 w-4/5" />
        <div class="skeleton h-8 w-28" />
        <div class="skeleton h-12 w-full" />
        <div class="skeleton h-32 w-full" />
      </div>
    </div>
  </div>
  <div v-if="variant && below.length > 0" class="mt-10"><SectionList :sections="below" titled /></div>
</template>
