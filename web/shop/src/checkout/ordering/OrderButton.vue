<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import { loweredPrice, warningsOf } from '@/cart/lineWarnings'
import { generalErrors, hasCode } from '@/graphql/errors'
import ActionErrors from '@/ui/ActionErrors.vue'
import { useFormat } from '@/ui/useFormat'
import BlockingCodes from '../codes/BlockingCodes.vue'
import { limitOf, waitText } from './limits'
import { isManual, opensPage } from '../payment/paymentMethods'
import MinimumNotice from '../prices/MinimumNotice.vue'
import TermsNotice from './TermsNotice.vue'
import type { Checkout } from '../useCheckout'
import { isDiscountError } from '../codes/useDiscountCodes'

/** The button that submits the checkout's form, with the terms and the errors that belong to no field. */
const props = defineProps<{ checkout: Checkout; formId: string }>()
const {
  cart,
  total,
  pages,
  methods,
  paymentMethod,
  giftCards,
  split,
  blocking,
  belowMinimum,
  errors,
  fault,
  isUnconfirmed,
  isUnderWay,
} = props.checkout
const { t, locale } = useI18n()
const { money } = useFormat()

const BUTTONS: Record<string, string> = { gift_card: 'byGiftCard', none: 'free' }

const needsALook = computed(() => cart.value?.items.some((line) => warningsOf(line, cart.value).length > 0))
const isQuoting = computed(() => total.value === undefined && !fault.value)
/** Errors that have a notice of their own are left out. */
const shownErrors = computed(() =>
  generalErrors(errors.value).filter(
    (error) =>
      !(blocking.value.length > 0 && isDiscountError(error)) &&
      !(belowMinimum.value && error.code === 'BELOW_MINIMUM_ORDER'),
  ),
)
const nextStep = computed(
  () => `checkout.methods.${opensPage(paymentMethod.value) ? 'hosted' : paymentMethod.value}.next`,
)
const limit = computed(() => limitOf(fault.value))

const label = computed(() => {
  if (isUnconfirmed.value) return t('checkout.order.again')
  if (isUnderWay.value) return t('checkout.order.sending')
  const button = isManual(paymentMethod.value) ? 'payLater' : (BUTTONS[paymentMethod.value ?? ''] ?? 'pay')
  if (total.value) return t(`checkout.order.${button}`, { total: money(split.value?.left ?? total.value) })
  if (total.value === null && !fault.value)
    return t(props.checkout.form.isDigital ? 'checkout.order.notSold' : 'checkout.order.undeliverable')
  return t(isQuoting.value ? 'checkout.order.calculating' : 'ui.retry')
})
</script>

<template>
  <div>
    <TermsNotice v-if="pages" :pages="pages" />
    <BlockingCodes v-if="cart && blocking.length > 0" :cart-id="cart.id" :codes="blocking" class="mt-6" />
    <MinimumNotice :below="belowMinimum" class="mt-6">
      <RouterLink :to="{ name: 'cart' }" class="font-medium underline underline-offset-4">
        {{ $t('checkout.order.toCart') }}
      </RouterLink>
    </MinimumNotice>
    <p v-if="cart?.items.some((line) => loweredPrice(line, cart))" class="mt-6 text-sm text-muted">
      {{ $t('checkout.order.lowered') }}
    </p>
    <p v-if="giftCards.hasChanged.value" role="alert" class="mt-6 text-sm text-warning">
      {{ $t('checkout.giftCards.changed') }}
    </p>
    <p v-if="needsALook && !isUnderWay" class="mt-6 text-sm text-warning">
      {{ $t('checkout.order.needsALook') }}
      <RouterLink :to="{ name: 'cart' }" class="font-medium underline underline-offset-4">
        {{ $t('checkout.order.toCart') }}
      </RouterLink>
    </p>

    <div v-if="isUnconfirmed" role="alert" class="mt-6 border-l-2 border-warning py-1 pl-4">
      <p class="font-medium text-highlighted">{{ $t('checkout.order.unconfirmed') }}</p>
      <p class="mt-1 text-sm text-muted">{{ $t('checkout.order.unconfirmedText') }}</p>
    </div>
    <p v-else-if="limit" role="alert" class="mt-6 border-l-2 border-error py-1 pl-4 text-sm text-error">
      {{ $t(`checkout.errors.${limit.code}`, { when: waitText(limit.seconds, locale) }) }}
    </p>
    <p
      v-else-if="fault && hasCode(fault, 'TAX_UNAVAILABLE')"
      role="alert"
      class="mt-6 border-l-2 border-error py-1 pl-4 text-sm text-error"
    >
      {{ $t('checkout.errors.TAX_UNAVAILABLE') }}
    </p>
    <ActionErrors v-else :errors="shownErrors" :fault="fault" domain="checkout" class="mt-6" />

    <!-- The page also resends by itself. A button that is busy every few seconds would lose the focus. -->
    <UButton
      type="submit"
      :form="formId"
      size="xl"
      block
      class="mt-5 min-h-12"
      :loading="!isUnconfirmed && (isUnderWay || isQuoting)"
      :disabled="!isUnconfirmed && (blocking.length > 0 || Boolean(belowMinimum) || methods?.length === 0)"
    >
      {{ label }}
    </UButton>
    <p v-if="$te(nextStep)" class="mt-3 text-sm text-muted">{{ $t(nextStep) }}</p>
    <p class="mt-3 text-sm text-muted">{{ $t('checkout.order.note') }}</p>
  </div>
</template>
