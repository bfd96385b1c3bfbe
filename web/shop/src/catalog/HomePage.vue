<script setup lang="ts">
import { computed } from 'vue'
import { RouterLink } from 'vue-router'
import FaultNotice from '@/ui/FaultNotice.vue'
import LaterPart from '@/ui/LaterPart.vue'
import DepartmentIndex from './DepartmentIndex.vue'
import HomeHero from './HomeHero.vue'
import HomeShelf from './HomeShelf.vue'
import ProductGrid from './ProductGrid.vue'
import { heroProducts } from './shelves'
import { useHome } from './useCatalog'

const { departments, evening, morning, fresh, error, fetching, retry } = useHome()

const pictures = computed(() => heroProducts(evening.value, morning.value, fresh.value))
</script>

<template>
  <HomeHero :products="pictures" :cropped="evening.length > 0" :waiting="fetching" />

  <div v-if="error" class="page py-16"><FaultNotice :fault="error" @retry="retry" /></div>
  <!-- As high as the screen: what stands below stays out of sight until there is something to stand above it. -->
  <div v-else class="min-h-dvh">
    <template v-if="!fetching">
      <LaterPart><DepartmentIndex :departments="departments" /></LaterPart>

      <LaterPart v-if="evening.length > 0">
        <HomeShelf
          :title="$t('catalog.home.picks.slow.title')"
          :text="$t('catalog.home.picks.slow.text')"
          :products="evening"
        />
      </LaterPart>

      <LaterPart>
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

      <LaterPart v-if="fresh.length > 0">
        <section class="page">
          <div class="border-t border-default pt-16 md:pt-20">
            <div class="mb-8 flex items-baseline justify-between gap-4">
              <h2 class="text-heading font-semibold text-highlighted">{{ $t('catalog.home.fresh') }}</h2>
              <RouterLink :to="{ name: 'products' }" class="font-medium text-primary underline-offset-4 hover:underline">
                {{ $t('catalog.home.freshMore') }}
              </RouterLink>
            </div>
            <ProductGrid :products="fresh" />
          </div>
        </section>
      </LaterPart>
    </template>
  </div>
</template>
