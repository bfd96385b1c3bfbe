<script setup lang="ts">
import { RouterLink } from 'vue-router'
import SearchField from '@/catalog/SearchField.vue'
import ShopLogo from '@/shop/ShopLogo.vue'
import { useShop } from '@/shop/useShop'
import { useTurn } from '@/ui/turns'
import HeaderTools from './HeaderTools.vue'

const { shop } = useShop()

// The page renders first, then the tools, then the search field, whose position depends on them.
const hasTools = useTurn()
const hasField = useTurn()
</script>

<template>
  <header class="sticky top-0 z-30 border-b border-default bg-default">
    <div class="page flex flex-wrap items-center gap-x-2 gap-y-3 py-3 md:h-(--ui-header-height) md:flex-nowrap md:py-0">
      <RouterLink
        :to="{ name: 'home' }"
        :aria-label="$t('app.home', { name: shop.name })"
        class="leading-tight md:max-w-64 md:shrink-0"
        :class="[
          shop.name.length > 8 ? 'text-base md:text-xl' : 'text-[1.625rem]',
          shop.languages.length > 1 ? 'max-w-[max(5rem,100vw-17.5rem)]' : 'max-w-[calc(100vw-12.5rem)]',
          { 'md:w-40': shop.logoUrl },
        ]"
      >
        <ShopLogo />
      </RouterLink>

      <div class="order-last min-h-9 w-full md:order-none md:mx-auto md:max-w-md">
        <SearchField v-if="hasField" />
      </div>

      <div class="ml-auto flex min-h-8 items-center gap-1 md:ml-0">
        <HeaderTools v-if="hasTools" />
      </div>
    </div>
  </header>
</template>
