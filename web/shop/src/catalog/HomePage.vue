<script setup lang="ts">
import { computed, defineAsyncComponent, watchEffect } from 'vue'
import { useI18n } from 'vue-i18n'
import { usePageTitle } from '@/app/usePageTitle'
import { useShop } from '@/shop/useShop'
import FaultNotice from '@/ui/FaultNotice.vue'
import LaterPart from '@/ui/LaterPart.vue'
import DepartmentIndex from './DepartmentIndex.vue'
import HomeHero from './HomeHero.vue'
import HomeProducts from './HomeProducts.vue'
import HomeShelf from './HomeShelf.vue'
import { heroProducts } from './shelves'
import { useHome } from './useCatalog'

const FeaturedProducts = defineAsyncComponent(() => import('./FeaturedProducts.vue'))

const { t } = useI18n()
const { shop } = useShop()
const { departments, evening, morning, fresh, hasProducts, error, fetching, retry } = useHome()

const pictures = computed(() => heroProducts(evening.value, morning.value, fresh.value))
const featuredIds = computed(() => shop.value.home.featuredProductIds ?? [])
const isEmpty = computed(() => !fetching.value && !error.value && !hasProducts.value)

usePageTitle(() => shop.value.home.headline ?? (shop.value.demo ? t('catalog.home.demoTitle') : undefined))
watchEffect(() => {
  const { home, demo, name } = shop.value
  document.querySelector('meta[name="description"]')?.setAttribute('content', home.text ?? (demo ? t('app.description') : name))
})
</script>

<template>
  <HomeHero :products="pictures" :cropped="evening.length > 0" :waiting="fetching" :empty="isEmpty" />

  <div v-if="error" class="page py-16"><FaultNotice :fault="error" @retry="retry" /></div>
  <!-- Fills the screen, so that the footer stays out of view until the content has loaded. -->
  <div v-else-if="!isEmpty" class="min-h-dvh">
    <template v-if="!fetching">
      <LaterPart><DepartmentIndex :departments="departments" :featured-ids="shop.home.featuredCategoryIds ?? []" /></LaterPart>

      <LaterPart v-if="evening.length > 0">
        <HomeShelf
          :title="$t('catalog.home.picks.slow.title')"
          :text="$t('catalog.home.picks.slow.text')"
          :products="evening"
        />
      </LaterPart>

      <LaterPart v-if="shop.demo">
        <section class="bg-muted">
          <div class="page grid gap-x-12 gap-y-4 py-20 md:grid-cols-12 md:py-28">
            <h2 class="text-sm font-semibold text-muted md:col-span-3 md:pt-2">{{ $t('catalog.home.note.title') }}</h2>
            <p class="text-title leading-tight font-medium text-highlighted md:col-span-9">
              {{ $t('catalog.home.note.text') }}
            </p>
          </div>
        </section>
        <HomeShelf
          v-if="morning.length > 0"
          :title="$t('catalog.home.picks.morning.title')"
          :text="$t('catalog.home.picks.morning.text')"
          :products="morning"
          mirrored
        />
      </LaterPart>

      <LaterPart>
        <FeaturedProducts v-if="featuredIds.length > 0" :ids="featuredIds">
          <HomeProducts :title="$t('catalog.home.fresh')" :products="fresh" />
        </FeaturedProducts>
        <HomeProducts v-else :title="$t('catalog.home.fresh')" :products="fresh" />
      </LaterPart>
    </template>
  </div>
</template>
