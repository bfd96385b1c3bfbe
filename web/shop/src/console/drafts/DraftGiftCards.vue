<script setup lang="ts">
import { giftCardCode } from '@/checkout/codes/giftCards'
import type { GiftCard, Split } from '@/checkout/codes/giftCards'
import { CheckGiftCardMutation } from '@/checkout/documents'
import { useAction } from '@/graphql/useAction'
import { isZero } from '@/ui/money'
import TextField from '@/ui/TextField.vue'
import { useFormat } from '@/ui/useFormat'
import QuietButton from '../parts/buttons/QuietButton.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import DraftErrors from './DraftErrors.vue'

/** The gift cards that pay for a draft, and the amount that is left. `typed` is a code that is not applied yet. */
const props = defineProps<{ split: Split }>()
const cards = defineModel<GiftCard[]>({ required: true })
const typed = defineModel<string>('typed', { required: true })
const { money } = useFormat()
const { run, pending, userErrors, fault } = useAction(CheckGiftCardMutation)

const MAX_CARDS = 5

async function add() {
  const code = giftCardCode(typed.value) ?? typed.value
  const { currencyCode } = props.split.left
  const found = code && (await run({ code, currencyCode }))?.giftCard
  if (!found) return
  const problem = isZero(found.balance.amount)
    ? 'GIFT_CARD_EMPTY'
    : found.balance.currencyCode !== currencyCode && 'GIFT_CARD_CURRENCY'
  if (problem) {
    userErrors.value = [{ code: problem, field: null, message: '' }]
    return
  }
  cards.value = [...cards.value.filter((card) => card.code !== code), { ...found, code }]
  typed.value = ''
}
</script>

<template>
  <div class="space-y-2 text-sm">
    <div v-if="cards.length < MAX_CARDS" class="grid grid-cols-[minmax(0,1fr)_auto] items-end gap-2">
      <TextField
        v-model="typed"
        name="giftCard"
        :label="$t('consoleDrafts.complete.giftCard')"
        optional
        autocomplete="off"
        @keydown.enter.prevent="add"
      />
      <SecondaryButton size="lg" :loading="pending" @click="add">
        {{ $t('consoleDrafts.complete.apply') }}
      </SecondaryButton>
    </div>
    <DraftErrors :errors="userErrors" :fault="fault" :lines="[]" />
    <p v-for="({ lastCharacters, amount }, at) in split.shares" :key="at" class="flex items-center gap-2">
      <span class="flex-1">{{ $t('consoleDrafts.complete.card', { last: lastCharacters }) }}</span>
      {{ money(amount) }}
      <QuietButton
        icon="i-lucide-x"
        :aria-label="$t('consoleDrafts.remove', { name: lastCharacters })"
        @click="cards = cards.toSpliced(at, 1)"
      />
    </p>
    <p v-if="cards.length > 0" role="status" class="font-medium text-highlighted">
      {{ $t('consoleDrafts.complete.left', { amount: money(split.left) }) }}
    </p>
    <p v-if="split.isRaised" class="text-muted">{{ $t('consoleDrafts.complete.minimum') }}</p>
  </div>
</template>
