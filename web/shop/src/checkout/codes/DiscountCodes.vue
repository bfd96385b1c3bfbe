<script setup lang="ts">
import { useSessionStorage } from '@vueuse/core'
import { computed, ref, useId, useTemplateRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import ActionErrors from '@/ui/ActionErrors.vue'
import { useErrorText, useFaultText } from '@/ui/useErrorText'
import { useFormat } from '@/ui/useFormat'
import FoldButton from '../FoldButton.vue'
import { giftCardCode } from './giftCards'
import { limitOf, waitText } from '../ordering/limits'
import UnpaidOrderLink from '../payment/UnpaidOrderLink.vue'
import { problemOf, useDiscountCodes } from './useDiscountCodes'
import type { CartCode } from './useDiscountCodes'
import type { GiftCards } from './useGiftCards'

/** The field for discount and gift card codes, and the entered ones with their status. */
const props = defineProps<{
  cartId: string
  codes: readonly CartCode[]
  giftCards: GiftCards
  label?: string
  disabled?: boolean
  /** An empty field sends shoppers off to look for a code, so the checkout shows it on request. */
  folded?: boolean
}>()

const MAX_CODE_CHARS = 64

const { t, locale } = useI18n()
const { money } = useFormat()
const errorText = useErrorText('checkout')
const faultText = useFaultText()
const { apply, remove, applying, removal, problemText } = useDiscountCodes(() => props.cartId)
const { cards, adding } = props.giftCards
const isBusy = computed(() => applying.pending.value || adding.pending.value)
const id = useId()
const list = useTemplateRef('list')
const typed = useSessionStorage('prost.checkout.code', '', { writeDefaults: false, listenToStorageChanges: false })
const isOpen = ref(!props.folded || typed.value !== '')
const wasPressed = ref(false)
const refusal = ref('')
const announcement = ref('')
const heldBy = computed(() => applying.payload.value?.refusal?.unpaidOrderId)
watch(typed, () => (refusal.value = ''))

function refusalText() {
  const [error] = applying.userErrors.value
  if (error) return problemText(problemOf(error, applying.payload.value?.refusal))
  return applying.fault.value ? faultText(applying.fault.value) : t('ui.fault.text')
}

function cardRefusalText() {
  const [error] = adding.userErrors.value
  if (error) return errorText(error)
  const limit = limitOf(adding.fault.value)
  if (limit) return t(`checkout.errors.${limit.code}`, { when: waitText(limit.seconds, locale.value) })
  return adding.fault.value ? faultText(adding.fault.value) : t('ui.fault.text')
}

function accept(text: string) {
  typed.value = ''
  announcement.value = text
}

async function submit() {
  const code = typed.value.trim()
  if (isBusy.value || props.disabled) return
  refusal.value = code ? '' : t('checkout.codes.empty')
  if (!code) return
  const cardCode = giftCardCode(code)
  if (cardCode && (await props.giftCards.add(cardCode))) return accept(t('checkout.giftCards.added'))
  // A discount code may look like a gift card's.
  const isCard = cardCode && adding.userErrors.value.some((error) => error.code !== 'GIFT_CARD_NOT_FOUND')
  if (!isCard && (await apply(code))) return accept(t('checkout.codes.added', { code }))
  refusal.value = isCard || (cardCode && adding.fault.value) ? cardRefusalText() : refusalText()
}

async function drop(code: string) {
  if (!(await remove(code))) return
  announcement.value = t('checkout.codes.removed', { code })
  // The pressed button disappears. Focusing the input instead would open a phone's keyboard.
  list.value?.focus()
}

function dropCard(code: string) {
  props.giftCards.remove(code)
  announcement.value = t('checkout.giftCards.removed')
  list.value?.focus()
}

function toneOf({ applied, blocksCheckout }: CartCode) {
  if (applied) return 'text-muted'
  return blocksCheckout ? 'text-error' : 'text-warning'
}
</script>

<template>
  <div>
    <FoldButton v-if="!isOpen" @click="isOpen = wasPressed = true">
      {{ label ?? $t('checkout.codes.label') }}
    </FoldButton>
    <form v-else novalidate @submit.prevent="submit">
      <label :for="id" class="text-sm font-medium">{{ label ?? $t('checkout.codes.label') }}</label>
      <div class="mt-1 flex gap-2">
        <UInput
          :id="id"
          v-model="typed"
          name="discountCode"
          size="lg"
          class="min-w-0 flex-1"
          :maxlength="MAX_CODE_CHARS"
          :autofocus="wasPressed"
          autocomplete="off"
          autocapitalize="characters"
          spellcheck="false"
          :disabled="disabled"
          :aria-invalid="refusal !== ''"
          :aria-describedby="refusal ? `${id}-error` : undefined"
        />
        <UButton type="submit" color="neutral" variant="outline" size="lg" :disabled="disabled" :aria-busy="isBusy">
          {{ $t('checkout.codes.apply') }}
        </UButton>
      </div>
      <p v-if="refusal" :id="`${id}-error`" role="alert" class="mt-2 text-sm text-error">{{ refusal }}</p>
      <UnpaidOrderLink v-if="refusal && heldBy" :id="heldBy" />
    </form>
    <div ref="list" tabindex="-1" class="outline-none">
      <ul v-if="codes.length + cards.length > 0" :aria-label="$t('checkout.codes.list')" class="mt-3 space-y-2">
        <li v-for="entry in codes" :key="entry.code" class="flex items-start justify-between gap-3 text-sm">
          <p class="min-w-0 [overflow-wrap:anywhere]">
            <span class="block font-medium text-highlighted">{{ entry.code }}</span>
            <span class="block" :class="toneOf(entry)">
              {{ entry.applied ? $t('checkout.codes.applied') : problemText(entry) }}
              <template v-if="entry.blocksCheckout">{{ $t('checkout.codes.blocks') }}</template>
            </span>
            <UnpaidOrderLink v-if="entry.unpaidOrderId" :id="entry.unpaidOrderId" />
          </p>
          <UButton
            color="neutral"
            variant="ghost"
            class="shrink-0"
            :disabled="disabled"
            :aria-label="$t('checkout.codes.remove', { code: entry.code })"
            @click="drop(entry.code)"
          >
            {{ $t('cart.remove') }}
          </UButton>
        </li>
        <li
          v-for="{ code, lastCharacters, balance } in cards"
          :key="code"
          class="flex items-start justify-between gap-3 text-sm"
        >
          <p class="min-w-0">
            <span class="block font-medium text-highlighted">
              {{ $t('checkout.giftCards.one', { lastCharacters }) }}
            </span>
            <span class="block text-muted">{{ $t('checkout.giftCards.available', { amount: money(balance) }) }}</span>
          </p>
          <UButton
            color="neutral"
            variant="ghost"
            class="shrink-0"
            :disabled="disabled"
            :aria-label="$t('checkout.giftCards.remove', { lastCharacters })"
            @click="dropCard(code)"
          >
            {{ $t('cart.remove') }}
          </UButton>
        </li>
      </ul>
    </div>
    <ActionErrors :errors="removal.userErrors.value" :fault="removal.fault.value" domain="checkout" class="mt-3" />
    <p aria-live="polite" class="sr-only">{{ announcement }}</p>
  </div>
</template>
