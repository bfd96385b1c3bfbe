<script setup lang="ts">
import type { CombinedError } from '@urql/core'
import { computed } from 'vue'
import { RouterLink } from 'vue-router'
import { useSession } from '@/account/useSession'
import { loweredPrice, warningsOf } from '@/cart/lineWarnings'
import type { Cart } from '@/cart/useCart'
import type { UserError } from '@/graphql/errors'
import ActionErrors from '@/ui/ActionErrors.vue'
import { useFormat } from '@/ui/useFormat'
import type { Money } from '@/ui/useFormat'
import type { ChosenShipping } from './breakdown'
import EnteredAddress from './EnteredAddress.vue'
import { isPaymentMethod } from './paymentMethods'
import ShippingMethodText from './ShippingMethodText.vue'
import type { Entered } from './steps'
import { isDiscountError } from './useDiscountCodes'

/** The order review and the pay button. */
const props = defineProps<{
  entered: Entered
  cart: Cart | null
  /** The total; undefined while it loads. */
  total?: Money
  shippingMethod?: ChosenShipping | null
  hasShippingChoice: boolean
  shippingUnavailable: boolean
  /** A discount code must be removed first. The slot explains that. */
  codeBlocks: boolean
  pending: boolean
  unconfirmed: boolean
  errors: readonly UserError[]
  fault?: CombinedError
}>()
defineEmits<{ order: [] }>()

const { money } = useFormat()
const { user } = useSession()
const isLocked = computed(() => props.pending || props.unconfirmed)
const needsALook = computed(() => props.cart?.items.some((line) => warningsOf(line).length > 0) ?? false)
const isCheaper = computed(() => props.cart?.items.some(loweredPrice) ?? false)
/** The button waits for the total, unless it resends a checkout. */
const isQuoting = computed(() => props.cart !== null && !props.total && !props.fault && !props.shippingUnavailable)
const isBlocked = computed(() => !isLocked.value && (props.codeBlocks || props.shippingUnavailable))
const shownErrors = computed(() => props.errors.filter((error) => !(props.codeBlocks && isDiscountError(error))))
const method = computed(() => props.entered.paymentMethod ?? '')
const BUTTONS: Record<string, string> = { bank_transfer: 'orderByTransfer', none: 'orderFree' }
</script>

<template>
  <div class="mt-8">
    <div class="divide-y divide-default border-y border-default">
      <section v-if="user?.isGuest" class="flex items-baseline justify-between gap-6 py-5">
        <div class="min-w-0">
          <h2 class="text-sm text-muted">{{ $t('checkout.review.email') }}</h2>
          <p class="mt-1 break-words">{{ user.email }}</p>
        </div>
        <RouterLink
          v-if="!isLocked"
          :to="{ name: 'account' }"
          class="py-1 text-sm font-medium text-primary underline underline-offset-4"
          :aria-label="$t('checkout.review.changeEmail')"
        >
          {{ $t('checkout.review.change') }}
        </RouterLink>
      </section>
      <section class="flex items-baseline justify-between gap-6 py-5">
        <div>
          <h2 class="text-sm text-muted">{{ $t('checkout.review.address') }}</h2>
          <EnteredAddress v-if="entered.address" :address="entered.address" class="mt-1" />
          <template v-if="entered.billing">
            <h2 class="mt-4 text-sm text-muted">{{ $t('checkout.address.billing') }}</h2>
            <EnteredAddress :address="entered.billing" class="mt-1" />
          </template>
        </div>
        <RouterLink
          v-if="!isLocked"
          :to="{ name: 'checkout', params: { step: 'address' } }"
          class="py-1 text-sm font-medium text-primary underline underline-offset-4"
          :aria-label="$t('checkout.review.changeAddress')"
        >
          {{ $t('checkout.review.change') }}
        </RouterLink>
      </section>
      <section v-if="shippingMethod || hasShippingChoice" class="flex items-baseline justify-between gap-6 py-5">
        <div class="min-w-0">
          <h2 class="text-sm text-muted">{{ $t('checkout.delivery.legend') }}</h2>
          <ShippingMethodText v-if="shippingMethod" :method="shippingMethod" class="mt-1" />
          <p v-if="shippingUnavailable && !isLocked" role="alert" class="mt-1 text-sm text-error">
            {{ $t('checkout.errors.SHIPPING_METHOD_UNAVAILABLE') }}
          </p>
        </div>
        <RouterLink
          v-if="hasShippingChoice && !isLocked"
          :to="{ name: 'checkout', params: { step: 'payment' } }"
          class="py-1 text-sm font-medium text-primary underline underline-offset-4"
          :aria-label="$t('checkout.delivery.change')"
        >
          {{ $t('checkout.review.change') }}
        </RouterLink>
      </section>
      <section class="flex items-baseline justify-between gap-6 py-5">
        <div>
          <h2 class="text-sm text-muted">{{ $t('checkout.review.payment') }}</h2>
          <p class="mt-1">{{ isPaymentMethod(method) ? $t(`checkout.methods.${method}.name`) : method }}</p>
        </div>
        <RouterLink
          v-if="!isLocked"
          :to="{ name: 'checkout', params: { step: 'payment' } }"
          class="py-1 text-sm font-medium text-primary underline underline-offset-4"
          :aria-label="$t('checkout.review.changePayment')"
        >
          {{ $t('checkout.review.change') }}
        </RouterLink>
      </section>
    </div>

    <slot />

    <p v-if="isCheaper" class="mt-6 text-sm text-muted">{{ $t('checkout.review.lowered') }}</p>
    <p v-if="needsALook && !isLocked" class="mt-6 text-sm text-warning">
      {{ $t('checkout.review.needsALook') }}
      <RouterLink :to="{ name: 'cart' }" class="font-medium underline underline-offset-4">
        {{ $t('checkout.review.toCart') }}
      </RouterLink>
    </p>

    <div v-if="unconfirmed" role="alert" class="mt-6 border-l-2 border-warning py-1 pl-4">
      <p class="font-medium text-highlighted">{{ $t('checkout.review.unconfirmed') }}</p>
      <p class="mt-1 text-sm text-muted">{{ $t('checkout.review.unconfirmedText') }}</p>
    </div>
    <ActionErrors v-else :errors="shownErrors" :fault="fault" domain="checkout" class="mt-6" />

    <!-- The page also resends by itself. A button that is busy every few seconds would lose the focus. -->
    <UButton
      size="xl"
      class="mt-8 max-sm:w-full max-sm:justify-center"
      :loading="(pending && !unconfirmed) || isQuoting"
      :disabled="isBlocked"
      @click="$emit('order')"
    >
      <template v-if="unconfirmed">{{ $t('checkout.review.again') }}</template>
      <template v-else-if="total">{{ $t(`checkout.review.${BUTTONS[method] ?? 'order'}`, { total: money(total) }) }}</template>
      <template v-else-if="isBlocked && shippingUnavailable">{{ $t('checkout.delivery.chooseFirst') }}</template>
      <template v-else-if="cart">{{ $t(isQuoting ? 'checkout.review.reckoning' : 'ui.retry') }}</template>
      <template v-else>{{ $t('checkout.review.sending') }}</template>
    </UButton>
    <p v-if="method === 'hosted' || method === 'bank_transfer'" class="mt-4 max-w-prose text-sm text-muted">
      {{ $t(`checkout.methods.${method}.next`) }}
    </p>
    <p class="mt-4 max-w-prose text-sm text-muted">{{ $t('checkout.review.note') }}</p>
  </div>
</template>
