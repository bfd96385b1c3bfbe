import { useSessionStorage } from '@vueuse/core'
import { computed, ref, watch } from 'vue'
import type { Ref } from 'vue'
import type { Cart } from '@/cart/useCart'
import { useAction } from '@/graphql/useAction'
import { isZero } from '@/ui/money'
import { CheckGiftCardMutation } from '../documents'
import type { GiftCard } from './giftCards'

const MAX_CARDS = 5

/** The gift cards entered for the next order. The cart does not know them: only this tab keeps their codes. */
export function useGiftCards(cart: Readonly<Ref<Pick<Cart, 'id' | 'total'> | null>>) {
  const stored = useSessionStorage<{ cards: GiftCard[]; sentCartId?: string }>('prost.checkout.giftCards', { cards: [] }, { writeDefaults: false })
  const cards = computed(() => stored.value.cards)
  const adding = useAction(CheckGiftCardMutation)
  const checking = useAction(CheckGiftCardMutation)
  /** Whether the last `refresh` changed or removed a card. */
  const hasChanged = ref(false)

  // A failed order reopens its cart, so the cards stay for the next try.
  watch(
    () => cart.value?.id,
    (id) => void (id && stored.value.sentCartId && id !== stored.value.sentCartId && (stored.value = { cards: [] })),
    { immediate: true },
  )

  function problemOf({ balance }: Pick<GiftCard, 'balance'>) {
    if (isZero(balance.amount)) return 'GIFT_CARD_EMPTY'
    return balance.currencyCode === cart.value?.total.currencyCode ? null : 'GIFT_CARD_CURRENCY'
  }

  /** Returns whether the card was added. If not, `adding` says why. */
  async function add(code: string) {
    const found = (await adding.run({ code, currencyCode: cart.value?.total.currencyCode }))?.giftCard
    if (!found) return false
    const others = cards.value.filter((card) => card.code !== code)
    const problem = others.length < MAX_CARDS ? problemOf(found) : 'TOO_MANY_GIFT_CARD_CODES'
    if (problem) adding.userErrors.value = [{ code: problem, field: null, message: '' }]
    else stored.value.cards = [...others, { ...found, code }]
    return !problem
  }

  const remove = (code: string) => void (stored.value.cards = cards.value.filter((card) => card.code !== code))

  async function readBalances() {
    hasChanged.value = false
    for (const card of cards.value) {
      const found = (await checking.run({ code: card.code, currencyCode: cart.value?.total.currencyCode }))?.giftCard
      if (checking.fault.value) continue
      if (!found || problemOf(found)) remove(card.code)
      else if (JSON.stringify({ ...card, ...found }) === JSON.stringify(card)) continue
      else Object.assign(card, found)
      hasChanged.value = true
    }
  }

  let reading: Promise<void> | undefined
  /** Updates the balances in the cart's currency, and removes the cards that can no longer pay. */
  const refresh = () => (reading ??= readBalances().finally(() => (reading = undefined)))

  const markSent = (cartId: string) => void (cards.value.length > 0 && (stored.value.sentCartId = cartId))
  return { cards, add, adding, remove, refresh, hasChanged, markSent }
}

export type GiftCards = ReturnType<typeof useGiftCards>
