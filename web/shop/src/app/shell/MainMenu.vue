<script setup lang="ts">
import MainMenuItem from './MainMenuItem.vue'
import type { MenuItem } from './useMenus'

/** The menu on a wide screen. It scrolls away below the header, so a long one can wrap. */
defineProps<{ items: readonly MenuItem[] }>()
</script>

<template>
  <nav :aria-label="$t('app.mainMenu')" class="shop-menu relative z-20 border-b border-default print:hidden">
    <div class="page">
      <ul class="-mx-3 flex min-h-11 flex-wrap text-[0.9375rem] text-toned">
        <MainMenuItem v-for="(item, index) in items" :key="index" :item="item" />
      </ul>
    </div>
  </nav>
</template>
