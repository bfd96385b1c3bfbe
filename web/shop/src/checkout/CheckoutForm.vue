<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import { useSession } from '@/account/useSession'
import { isBackordered } from '@/cart/lineWarnings'
import DemoAddress from '@/demo/DemoAddress.vue'
import FieldControl from '@/fields/FieldControl.vue'
import CheckoutConsent from '@/reminders/CheckoutConsent.vue'
import { useShop } from '@/shop/useShop'
import FieldForm from '@/ui/FieldForm.vue'
import TextField from '@/ui/TextField.vue'
import { useErrorText } from '@/ui/useErrorText'
import AddressInputs from './address/AddressInputs.vue'
import BillingInputs from './address/BillingInputs.vue'
import PaymentChoice from './payment/PaymentChoice.vue'
import SavedAddressSelect from './address/SavedAddressSelect.vue'
import ShippingChoice from './shipping/ShippingChoice.vue'
import TypoHint from './TypoHint.vue'
import { suggestEmail } from './typos'
import type { Checkout } from './useCheckout'
import VatIdField from './address/VatIdField.vue'

const props = defineProps<{ checkout: Checkout }>()

const { t } = useI18n()
const { user } = useSession()
const { shop } = useShop()
const errorText = useErrorText('checkout')
const {
  cart,
  charges,
  newCurrency,
  form,
  fields,
  entered,
  reach,
  payment,
  paymentMethod,
  errors,
  isUnderWay,
  placeOrder,
} = props.checkout
const { methodId, options, chosen, isUnavailable } = props.checkout.shipping
const { saved, canSave } = props.checkout.addresses
const hasBackorder = computed(() => cart.value?.items.some((line, _, lines) => isBackordered(line, lines)))

const shipsAll = computed(() =>
  cart.value?.items.every(({ product }) => product?.requiresShipping && !product.download),
)

const errorAt = (name: string) => errors.value.filter(({ field }) => field?.[0] === name).map(errorText)[0]
const unavailableText = computed(() => {
  if (props.checkout.unserved.value === 'notHere') return t('checkout.delivery.notHere')
  if (!isUnavailable.value) return undefined
  return t(
    options.value.some(({ available }) => available)
      ? 'checkout.errors.SHIPPING_METHOD_UNAVAILABLE'
      : 'checkout.delivery.none',
  )
})

const countryHelp = computed(() => {
  if (reach.value.isPickupOnly?.(form.shipping.values.countryCode)) return t('checkout.delivery.pickupOnly')
  return newCurrency.value && t('checkout.delivery.currency', { currency: newCurrency.value })
})
const meantEmail = computed(() => (form.hasAccount ? undefined : suggestEmail(form.email)))
const isVatIdUnchecked = ref(false)
/** A change of a field's state clears its error. */
const state = computed(() => ({ ...form.state, ...entered.value.fields, vatId: String(isVatIdUnchecked.value) }))

function rules() {
  if (isUnderWay.value) return []
  const ofShipping = unavailableText.value ? [{ name: 'shippingMethodId', message: unavailableText.value }] : []
  const ofVatId = isVatIdUnchecked.value ? [{ name: 'vatId', message: t('checkout.vatId.unchecked') }] : []
  return [...form.faults(reach.value.isServed), ...ofVatId, ...ofShipping, ...fields.faults()]
}

/** Only the order button may place a binding order, not Enter in a field. */
const preventSubmit = (event: KeyboardEvent) =>
  void (event.target instanceof HTMLInputElement && event.preventDefault())
</script>

<template>
  <FieldForm
    :state="state"
    domain="checkout"
    :errors="errors"
    :rules="rules"
    @keydown.enter="preventSubmit"
    @submit="placeOrder"
  >
    <fieldset :disabled="isUnderWay" role="none" class="min-w-0 space-y-10">
      <section class="space-y-4">
        <div class="flex items-baseline justify-between gap-4">
          <h2 class="text-xl font-semibold text-highlighted">{{ $t('checkout.contact.title') }}</h2>
          <RouterLink
            v-if="!user"
            :to="{ name: 'login', query: { next: '/checkout' } }"
            class="py-0.5 text-sm font-medium text-primary underline underline-offset-4"
          >
            {{ $t('checkout.contact.logIn') }}
          </RouterLink>
        </div>
        <p v-if="form.hasAccount" class="wrap-anywhere">{{ user?.email }}</p>
        <TextField
          v-else
          v-model="form.email"
          name="email"
          :label="$t('checkout.contact.email')"
          type="email"
          autocomplete="shipping email"
        />
        <TypoHint v-if="meantEmail" :typed="form.email">
          <button type="button" class="py-1 text-left underline" @click="form.email = meantEmail">
            {{ $t('checkout.hints.email', { email: meantEmail }) }}
          </button>
        </TypoHint>
        <CheckoutConsent
          v-if="shop.reminders.abandonedCheckout && cart"
          v-model="entered.reminder"
          :cart-id="cart.id"
          :email="form.hasAccount && user ? user.email : form.email"
        />
        <UCheckbox
          v-model="entered.newsletter"
          :label="$t('checkout.contact.newsletter')"
          :description="$t('checkout.contact.newsletterHelp')"
        />
      </section>

      <section class="space-y-4">
        <h2 class="text-xl font-semibold text-highlighted">
          {{ $t(form.isDigital ? 'checkout.address.billing' : 'checkout.address.title') }}
        </h2>
        <SavedAddressSelect v-if="saved.length > 0" :address="form.shipping" :saved="saved" />
        <DemoAddress v-else-if="shop.demo" @choose="Object.assign(form.shipping.values, $event)" />
        <AddressInputs
          v-if="form.shipping.values.countryCode"
          :address="form.shipping"
          :reach="reach"
          :country-help="countryHelp"
          :country-error="form.isDigital && charges === null ? $t('checkout.address.notSold') : undefined"
          :billed="form.isDigital"
          folded
        />
        <UCheckbox v-if="canSave" v-model="entered.saveAddress" :label="$t('checkout.address.save')" />
        <UCheckbox v-if="!form.isDigital" v-model="form.hasBilling" :label="$t('checkout.address.otherBilling')" />
        <BillingInputs v-if="form.hasBilling" :address="form.billing">
          <SavedAddressSelect v-if="saved.length > 0" :address="form.billing" :saved="saved" />
        </BillingInputs>
        <VatIdField
          v-if="shop.reverseCharge && cart"
          v-model:unchecked="isVatIdUnchecked"
          :cart-id="cart.id"
          :charges="charges"
        />
      </section>

      <p v-if="hasBackorder" class="text-sm text-toned">
        {{ $t('checkout.delivery.backorder') }}
      </p>
      <ShippingChoice
        v-if="options.length > 0 || unavailableText"
        :model-value="chosen?.id ?? null"
        :options="options"
        :error="unavailableText ?? errorAt('shippingMethodId')"
        @update:model-value="methodId = $event"
        @reload="checkout.refreshQuote"
      />
      <p v-else-if="checkout.unserved.value" class="text-muted">{{ $t('checkout.delivery.needsAddress') }}</p>
      <PaymentChoice
        v-model="paymentMethod"
        :digital="form.isDigital"
        :ships-all="shipsAll"
        :payment="payment"
        :error="errorAt('paymentMethod')"
      />
      <div v-if="fields.rows.length > 0" class="space-y-4">
        <FieldControl
          v-for="{ field, name, value } in fields.rows"
          :key="name"
          :field="field"
          :model-value="value"
          :hint="field.required || field.type === 'BOOLEAN' ? undefined : $t('ui.optional')"
          @update:model-value="fields.set(name, $event)"
        />
      </div>
      <UFormField name="note" :label="$t('checkout.note')" :hint="$t('ui.optional')">
        <UTextarea
          v-model="entered.note"
          :rows="2"
          :maxrows="8"
          autoresize
          size="lg"
          autocomplete="off"
          class="w-full"
        />
      </UFormField>
      <UCheckbox v-if="form.hasDownloads" v-model="entered.downloadConsent" :label="$t('checkout.downloadConsent')" />
    </fieldset>
  </FieldForm>
</template>
