<script setup lang="ts">
import { useShop } from '@/shop/useShop'
import ChoiceGroup from './ChoiceGroup.vue'
import type { PaymentMethod } from './paymentMethods'

/** The payment methods. `methods` is undefined while they load. */
defineProps<{ methods?: readonly PaymentMethod[]; error?: string }>()
const chosen = defineModel<PaymentMethod>()
const { shop, testMode } = useShop()
</script>

<template>
  <section>
    <h2 class="text-xl font-semibold text-highlighted">{{ $t('checkout.payment.title') }}</h2>
    <USkeleton v-if="!methods" class="mt-4 h-40 w-full" aria-hidden="true" />
    <div v-else-if="!chosen" role="alert" class="mt-4 border-l-2 border-warning py-1 pl-4">
      <p class="font-medium text-highlighted">{{ $t('checkout.payment.unavailable') }}</p>
      <p class="mt-1 text-sm text-muted">{{ $t('checkout.payment.unavailableText') }}</p>
    </div>
    <template v-else>
      <p v-if="testMode && methods.some((method) => method !== 'bank_transfer' && method !== 'none')" class="mt-1 text-sm text-muted">
        {{ $t('checkout.payment.lead') }}
      </p>
      <ChoiceGroup :label="$t('checkout.payment.legend')" :error="error">
        <label v-for="method in methods" :key="method" class="cursor-pointer">
          <input v-model="chosen" type="radio" name="paymentMethod" :value="method" class="mt-0.5 size-5 shrink-0 accent-primary outline-none" />
          <span class="min-w-0">
            <span class="block font-medium text-highlighted">{{ $t(`checkout.methods.${method}.name`) }}</span>
            <span class="block text-sm text-muted">{{ $t(`checkout.methods.${method}.text`, { n: shop.bankTransfer.days }, shop.bankTransfer.days) }}</span>
          </span>
        </label>
      </ChoiceGroup>
    </template>
  </section>
</template>
