<script setup lang="ts">
import { ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import { hasCode } from '@/graphql/errors'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import MoneyText from '@/ui/MoneyText.vue'
import { useFormat } from '@/ui/useFormat'
import StatusText from '../StatusText.vue'
import { RequestEmailVerificationMutation } from './documents'
import type { useGuestOrders } from './useGuestOrders'

/** The visitor's guest orders, and the offer to confirm the email address, which adds those placed with it. */
defineProps<{ guest: ReturnType<typeof useGuestOrders> }>()
const { locale } = useI18n()
const { date } = useFormat()
const { run, pending, userErrors, fault } = useAction(RequestEmailVerificationMutation)
const isSent = ref(false)

async function send() {
  if (await run({ language: locale.value })) isSent.value = true
}
</script>

<template>
  <div class="space-y-10 empty:hidden">
    <section v-if="guest.orders.length > 0 || guest.error" class="space-y-4">
      <h2 class="text-heading font-semibold text-highlighted">{{ $t('orders.guest.title') }}</h2>
      <ul class="divide-y divide-default border-y border-default empty:hidden">
        <li v-for="order in guest.orders" :key="order.id" class="relative flex items-center gap-5 py-4">
          <div class="min-w-0 flex-1">
            <RouterLink
              :to="{
                name: 'linked-order',
                params: { id: order.id },
                query: { from: 'guest-orders' },
                hash: `#token=${order.token}`,
              }"
              class="font-medium text-highlighted after:absolute after:inset-0 hover:underline"
            >
              {{ order.number }}
            </RouterLink>
            <p class="mt-0.5 text-sm text-muted">{{ date(order.createdAt) }}</p>
          </div>
          <StatusText :order="order" class="max-sm:text-sm sm:w-40" />
          <MoneyText :value="order.currentTotal" class="text-right font-medium text-highlighted sm:w-28" />
        </li>
      </ul>
      <FaultNotice v-if="guest.error" :fault="guest.error" @retry="guest.retry" />
      <UButton
        v-else-if="guest.hasOlder"
        color="neutral"
        variant="outline"
        :loading="guest.fetching"
        @click="guest.showOlder"
      >
        {{ $t('orders.guest.older') }}
      </UButton>
    </section>
    <section v-if="guest.emailToConfirm" class="max-w-prose space-y-3">
      <h2 class="font-semibold text-highlighted">{{ $t('orders.guest.offer') }}</h2>
      <p role="status" class="wrap-anywhere text-muted">
        {{ $t(isSent ? 'orders.guest.sent' : 'orders.guest.offerText', { email: guest.emailToConfirm }) }}
      </p>
      <p v-if="fault && hasCode(fault, 'RATE_LIMITED')" role="alert" class="text-sm text-error">
        {{ $t('orders.guest.tooMany') }}
      </p>
      <ActionErrors v-else :errors="userErrors" :fault="fault" domain="orders" />
      <UButton color="neutral" variant="outline" size="lg" :loading="pending" @click="send">
        {{ $t('orders.guest.send') }}
      </UButton>
    </section>
  </div>
</template>
