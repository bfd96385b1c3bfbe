<script setup lang="ts">
import { computed, useTemplateRef } from 'vue'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import { isZero } from '@/ui/money'
import { useFormat } from '@/ui/useFormat'
import type { AfterSale } from './afterSale'
import { RevealGiftCardMutation } from './documents'

/** A gift card that an order bought, or its store credit. The code is fetched only on request. */
const props = defineProps<{ card: NonNullable<AfterSale['giftCards']>[number]; orderId: string; token?: string }>()
const { money } = useFormat()
const { run, payload, userErrors, fault } = useAction(RevealGiftCardMutation)
const place = useTemplateRef('place')

const isUsable = computed(() => !props.card.disabled && !isZero(props.card.balance.amount))

async function reveal() {
  // The pressed button disappears.
  if (await run({ orderId: props.orderId, giftCardId: props.card.id, token: props.token })) place.value?.focus()
}
</script>

<template>
  <li class="py-4">
    <p class="font-medium text-highlighted">
      {{
        $t(card.source === 'STORE_CREDIT' ? 'orders.giftCards.credit' : 'checkout.giftCards.one', {
          lastCharacters: card.lastCharacters,
        })
      }}
    </p>
    <p class="mt-0.5 text-sm text-muted">
      {{
        card.disabled
          ? $t('orders.errors.GIFT_CARD_DISABLED')
          : $t('orders.giftCards.balance', { balance: money(card.balance), amount: money(card.amount) })
      }}
    </p>
    <div v-if="isUsable" ref="place" tabindex="-1" class="mt-3 outline-none">
      <template v-if="payload?.code">
        <code class="text-lg text-highlighted select-all">{{ payload.code }}</code>
        <p class="mt-1 text-sm text-muted">{{ $t('orders.giftCards.help') }}</p>
      </template>
      <UButton v-else color="neutral" variant="outline" loading-auto @click="reveal">
        {{ $t('orders.giftCards.show') }}
      </UButton>
    </div>
    <ActionErrors :errors="userErrors" :fault="fault" domain="orders" class="mt-3" />
  </li>
</template>
