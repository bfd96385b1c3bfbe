<script setup lang="ts">
import { RouterView } from 'vue-router'
import ShopLogo from '@/shop/ShopLogo.vue'
import TestBanner from '@/shop/TestBanner.vue'
import { useShop } from '@/shop/useShop'
import ConsoleNav from './ConsoleNav.vue'
import ConsoleTools from './ConsoleTools.vue'
import FindBox from './find/FindBox.vue'
import PasswordReminder from './storefront/PasswordReminder.vue'
import { useHealth } from './useHealth'

const { testMode } = useShop()
// Keeps the readings of the trend lines from page to page.
useHealth()
</script>

<template>
  <div class="min-h-dvh lg:grid lg:grid-cols-[14rem_minmax(0,1fr)] print:block print:min-h-0">
    <a
      href="#content"
      class="sr-only z-50 rounded bg-default px-4 py-3 font-medium focus:not-sr-only focus:fixed focus:top-3 focus:left-3"
    >
      {{ $t('app.skip') }}
    </a>
    <header
      class="relative border-b border-default bg-muted lg:sticky lg:top-0 lg:flex lg:h-dvh lg:flex-col lg:border-r lg:border-b-0 print:hidden"
    >
      <div class="flex flex-wrap items-center gap-x-3 px-5 pt-6 max-lg:hidden">
        <p class="min-w-0 text-lg leading-tight"><ShopLogo /></p>
        <p class="text-sm text-muted">{{ $t('console.title') }}</p>
      </div>
      <!-- On a phone, it shares one row with the menu's button. -->
      <FindBox class="top-2.5 right-34 left-4 max-lg:absolute lg:px-3 lg:pt-5" />
      <ConsoleNav class="lg:flex-1"><ConsoleTools /></ConsoleNav>
    </header>
    <main id="content" tabindex="-1" class="min-w-0 p-4 sm:px-8 sm:py-6 lg:py-8 print:p-0">
      <div class="mx-auto" :class="{ 'max-w-[78rem]': $route.name !== 'console-storefront' }">
        <TestBanner v-if="testMode" class="mb-5 rounded" />
        <PasswordReminder />
        <RouterView />
      </div>
    </main>
  </div>
</template>
