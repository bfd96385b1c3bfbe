<script setup lang="ts">
import { computed } from 'vue'
import { useShop } from '@/shop/useShop'
import { useFormat } from '@/ui/useFormat'
import ChoiceGroup from '../ChoiceGroup.vue'
import { isBuiltIn } from './paymentMethods'
import type { Checkout } from '../useCheckout'

/** The payment methods, and why this order cannot use the shop's other ones. */
const props = defineProps<{ payment: Checkout['payment']; error?: string; digital?: boolean; shipsAll?: boolean }>()
const chosen = defineModel<string>()
const { methods, unavailable, options, pageOf, cashLimits } = props.payment
const { shop, testMode } = useShop()
const { money } = useFormat()

const takesCards = computed(() => methods.value?.some((method) => method === 'hosted' || method.startsWith('pm_')))
const maxTotal = computed(() => cashLimits.value.maxTotal && money(cashLimits.value.maxTotal))

function keyOf(method: string) {
  if (!isBuiltIn(method)) return `checkout.methods.${pageOf(method)?.test ? 'testPage' : 'hosted'}`
  return `checkout.methods.${method === 'hosted' && options.value?.otherMethods ? 'online' : method}`
}

const textKeyOf = (method: string) =>
  `${keyOf(method)}.${props.digital && method === 'bank_transfer' ? 'digital' : 'text'}`
</script>

<template>
  <section>
    <h2 class="text-xl font-semibold text-highlighted">{{ $t('checkout.payment.title') }}</h2>
    <USkeleton v-if="!methods" class="mt-4 h-40 w-full" aria-hidden="true" />
    <div v-else-if="!chosen && unavailable.length === 0" role="alert" class="mt-4 border-l-2 border-warning py-1 pl-4">
      <p class="font-medium text-highlighted">{{ $t('checkout.payment.unavailable') }}</p>
      <p class="mt-1 text-sm text-muted">{{ $t('checkout.payment.unavailableText') }}</p>
    </div>
    <template v-else-if="chosen === 'gift_card'">
      <p class="mt-4">{{ $t('checkout.methods.gift_card.text') }}</p>
      <p v-if="error" role="alert" class="mt-2 text-sm text-error">{{ error }}</p>
    </template>
    <template v-else>
      <p v-if="testMode && takesCards" class="mt-1 text-sm text-muted">{{ $t('checkout.payment.lead') }}</p>
      <ChoiceGroup :label="$t('checkout.payment.legend')" :error="error">
        <label v-for="method in methods" :key="method" class="cursor-pointer">
          <input
            v-model="chosen"
            type="radio"
            name="paymentMethod"
            :value="method"
            class="mt-0.5 size-5 shrink-0 accent-primary outline-none"
          />
          <span class="min-w-0">
            <span class="block font-medium wrap-anywhere text-highlighted">
              {{ pageOf(method)?.name ?? $t(`${keyOf(method)}.name`) }}
            </span>
            <span class="block text-sm text-muted">
              {{ $t(textKeyOf(method), { n: shop.bankTransfer.days }, shop.bankTransfer.days) }}
              {{ method === 'hosted' && options?.holdsCards && shipsAll ? $t('checkout.payment.hold') : '' }}
            </span>
          </span>
        </label>
        <label v-for="{ method, obstacle } in unavailable" :key="method" class="text-muted">
          <input type="radio" name="paymentMethod" disabled class="mt-0.5 size-5 shrink-0" />
          <span class="min-w-0">
            <span class="block font-medium">{{ $t(`${keyOf(method)}.name`) }}</span>
            <span class="block text-sm">{{ $t(`checkout.payment.obstacles.${obstacle}`, { amount: maxTotal }) }}</span>
          </span>
        </label>
      </ChoiceGroup>
    </template>
  </section>
</template>
