<script setup lang="ts">
import NamedText from '@/catalog/NamedText.vue'
import { isZero } from '@/ui/money'
import { useFormat } from '@/ui/useFormat'
import type { AfterSale } from './afterSale'
import { isExchange } from './current'
import LineDetails from './LineDetails.vue'
import OrderSection from './OrderSection.vue'

/** The edits and exchanges that staff made to an order. */
defineProps<{ edits: AfterSale['edits']; items: AfterSale['items'] }>()
const { date, money } = useFormat()

const SIDES = ['removed', 'added'] as const
</script>

<template>
  <OrderSection :title="$t('orders.edits.title')">
    <li v-for="edit in edits" :key="edit.id" class="py-4 text-sm text-muted">
      <p class="mb-1 text-base font-medium text-highlighted">
        {{ $t(isExchange(edit) ? 'orders.edits.exchange' : 'orders.edits.one', { date: date(edit.createdAt) }) }}
      </p>
      <template v-for="side in SIDES" :key="side">
        <div v-for="{ itemId, name, quantity } in edit[side]" :key="itemId">
          <NamedText :message="`orders.edits.${side}`" :name="name" :values="{ n: quantity }" />
          <LineDetails :line="items.find(({ id }) => id === itemId)" class="pl-6" />
        </div>
      </template>
      <p v-if="edit.shipping">{{ $t('orders.refunds.shipping', { amount: money(edit.shipping) }) }}</p>
      <p class="mt-1">
        {{
          $t(`orders.edits.${isZero(edit.difference.amount) ? 'even' : 'difference'}`, {
            amount: money(edit.difference),
          })
        }}
      </p>
    </li>
  </OrderSection>
</template>
