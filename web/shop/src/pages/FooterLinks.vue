<script setup lang="ts">
import { RouterLink } from 'vue-router'
import { useShop } from '@/shop/useShop'
import { needsConsent, track } from '@/tracking/track'
import { usePageLinks } from './usePageLinks'

// The legal pages come first.
const MAX_LINKS = 50

const { shop } = useShop()
const { pages } = usePageLinks()
const openConsent = () => track(async ({ loadConsent }) => (await loadConsent())())
</script>

<template>
  <nav
    v-if="pages?.length || shop.withdrawalForm || needsConsent"
    :aria-label="$t('app.footer.pages')"
    class="md:col-span-12"
  >
    <ul class="flex flex-wrap gap-x-6 text-sm wrap-anywhere">
      <li v-for="{ slug, title } in pages?.slice(0, MAX_LINKS)" :key="slug">
        <RouterLink :to="`/pages/${slug}`" class="inline-block py-1.5 text-toned hover:text-primary hover:underline">
          {{ title }}
        </RouterLink>
      </li>
      <li v-if="needsConsent">
        <button type="button" class="py-1.5 text-toned hover:text-primary hover:underline" @click="openConsent">
          {{ $t('app.footer.cookies') }}
        </button>
      </li>
      <li v-if="shop.withdrawalForm">
        <RouterLink
          to="/withdrawal"
          class="inline-block py-1.5 font-semibold text-primary underline underline-offset-4"
        >
          {{ $t('app.footer.withdraw') }}
        </RouterLink>
      </li>
    </ul>
  </nav>
</template>
