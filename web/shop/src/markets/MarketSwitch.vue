<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import { currenciesOf, market } from '@/shop/market'
import PlainButton from '@/ui/PlainButton.vue'

/** The header's country and currency. */
defineOptions({ inheritAttrs: false })

const MarketDialog = defineAsyncComponent(() => import('./MarketDialog.vue'))

const isOpen = ref(false)
const text = computed(() =>
  [market.value.countryCode, market.value.currencyCode ?? currenciesOf(null)[0]].filter(Boolean).join(' · '),
)
</script>

<template>
  <PlainButton
    v-bind="$attrs"
    variant="ghost"
    class="whitespace-nowrap"
    aria-haspopup="dialog"
    :aria-label="`${$t('app.market.title')}: ${text}`"
    @click="isOpen = true"
  >
    {{ text }}
  </PlainButton>
  <!-- Outside the header, which can have its own colours. -->
  <Teleport v-if="isOpen" to="body"><MarketDialog @close="isOpen = false" /></Teleport>
</template>
