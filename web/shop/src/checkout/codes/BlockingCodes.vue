<script setup lang="ts">
import ActionErrors from '@/ui/ActionErrors.vue'
import UnpaidOrderLink from '../payment/UnpaidOrderLink.vue'
import { useDiscountCodes } from './useDiscountCodes'
import type { CartCode } from './useDiscountCodes'

/** Explains the codes that block checkout, and offers to remove each. */
const props = defineProps<{ cartId: string; codes: readonly CartCode[] }>()
const { remove, removal, problemText } = useDiscountCodes(() => props.cartId)
</script>

<template>
  <div class="space-y-4 border-l-2 border-error py-1 pl-4 [overflow-wrap:anywhere]">
    <div v-for="entry in codes" :key="entry.code">
      <div role="alert">
        <p class="font-medium text-highlighted">{{ $t('checkout.codes.blocking', { code: entry.code }) }}</p>
        <p class="mt-1 text-sm text-muted">{{ problemText(entry) }}</p>
        <UnpaidOrderLink v-if="entry.unpaidOrderId" :id="entry.unpaidOrderId" />
      </div>
      <UButton color="neutral" variant="outline" class="mt-3" @click="remove(entry.code)">
        {{ $t('checkout.codes.without', { code: entry.code }) }}
      </UButton>
    </div>
    <ActionErrors :errors="removal.userErrors.value" :fault="removal.fault.value" domain="checkout" />
  </div>
</template>
