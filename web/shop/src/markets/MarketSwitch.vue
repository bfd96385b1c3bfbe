<script setup lang="ts">
import { computed, ref } from 'vue'
import { currenciesOf, market } from '@/shop/market'
import ModalPanel from '@/ui/ModalPanel.vue'
import PlainButton from '@/ui/PlainButton.vue'
import MarketForm from './MarketForm.vue'

/** The header's country and currency. At checkout, the shipping address chooses them instead. */
defineOptions({ inheritAttrs: false })

const isOpen = ref(false)
const text = computed(() => [market.value.countryCode, market.value.currencyCode ?? currenciesOf(null)[0]].filter(Boolean).join(' · '))
</script>

<template>
  <PlainButton
    v-if="$route.name !== 'checkout'"
    v-bind="$attrs"
    variant="ghost"
    class="whitespace-nowrap"
    aria-haspopup="dialog"
    :aria-label="`${$t('app.market.title')}: ${text}`"
    @click="isOpen = true"
  >
    {{ text }}
  </PlainButton>
  <ModalPanel v-if="isOpen" v-slot="{ close }" :title="$t('app.market.title')" side="right" @close="isOpen = false">
    <MarketForm @saved="close" />
  </ModalPanel>
</template>
