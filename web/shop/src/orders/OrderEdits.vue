<script setup lang="ts">
import NamedText from '@/catalog/NamedText.vue'
import { useFormat } from '@/ui/useFormat'
import type { AfterSale } from './afterSale'
import OrderSection from './OrderSection.vue'

/** The edits and exchanges that staff made to an order. */
defineProps<{ edits: AfterSale['edits'] }>()
const { date, money } = useFormat()

const SIDES = ['removed', 'added'] as const
</script>

<template>
  <OrderSection :title="$t('orders.edits.title')">
    <li v-for="edit in edits" :key="edit.id" class="py-4 text-sm text-muted">
      <p class="mb-1 text-base font-medium text-highlighted">
        {{ $t(edit.returnId ? 'orders.edits.exchange' : 'orders.edits.one', { date: date(edit.createdAt) }) }}
      </p>
      <template v-for="side in SIDES" :key="side">
        <p v-for="({ name, quantity }, index) in edit[side]" :key="index">
          <NamedText :message="`orders.edits.${side}`" :name="name" :values="{ n: quantity }" />
        </p>
      </template>
      <p class="mt-1">{{ $t('orders.edits.difference', { amount: money(edit.difference) }) }}</p>
    </li>
  </OrderSection>
</template>
