<script setup lang="ts">
import { defineAsyncComponent, ref } from 'vue'
import { RouterLink } from 'vue-router'
import SearchField from '@/catalog/SearchField.vue'
import { markets } from '@/shop/market'
import ShopLogo from '@/shop/ShopLogo.vue'
import { useShop } from '@/shop/useShop'
import PlainButton from '@/ui/PlainButton.vue'
import AccountButton from './AccountButton.vue'
import CartButton from './CartButton.vue'
import LanguageSwitch from './LanguageSwitch.vue'
import ThemeSwitch from './ThemeSwitch.vue'
import type { MenuItem } from './useMenus'

/** A `bare` header has only the logo and the cart. */
defineProps<{ menu: readonly MenuItem[]; bare?: boolean }>()

const MenuDrawer = defineAsyncComponent(() => import('./MenuDrawer.vue'))
const MarketSwitch = defineAsyncComponent(() => import('@/markets/MarketSwitch.vue'))

const { shop } = useShop()
const isMenuOpen = ref(false)
</script>

<template>
  <header class="shop-header border-b border-default bg-default" :class="bare ? 'bare-header' : 'sticky top-0 z-30'">
    <div
      class="page grid grid-cols-[minmax(0,1fr)_4.5rem] items-center gap-x-4 gap-y-2 py-2.5 md:h-(--ui-header-height) md:grid-cols-[minmax(0,1fr)_minmax(0,1fr)_1fr] md:py-0"
    >
      <div class="flex min-w-0 items-center gap-1">
        <PlainButton
          v-if="!bare"
          data-tap="menu"
          variant="ghost"
          size="xl"
          icon="i-lucide-menu"
          class="-ml-3 lg:hidden"
          aria-haspopup="dialog"
          :aria-label="$t('app.openMenu')"
          @click="isMenuOpen = true"
        />
        <RouterLink
          :to="{ name: 'home' }"
          :aria-label="$t('app.home', { name: shop.name })"
          class="shop-logo min-w-0 leading-tight"
          :class="shop.name.length > 14 ? 'text-lg md:text-xl' : 'text-[1.625rem]'"
        >
          <ShopLogo />
        </RouterLink>
      </div>

      <div v-show="!bare" class="min-h-9 max-md:order-last max-md:col-span-2">
        <SearchField v-if="!bare" />
      </div>

      <div data-tools class="flex h-8 items-center justify-end gap-2">
        <template v-if="!bare">
          <MarketSwitch v-if="markets.length > 0" class="max-lg:hidden" />
          <LanguageSwitch v-if="shop.languages.length > 1" class="max-md:hidden" />
          <ThemeSwitch v-if="shop.theme.darkMode" class="max-md:hidden" />
          <div class="flex size-8"><AccountButton /></div>
        </template>
        <CartButton />
      </div>
    </div>
    <MenuDrawer v-if="isMenuOpen" :items="menu" @close="isMenuOpen = false" />
  </header>
</template>
