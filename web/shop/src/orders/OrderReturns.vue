<script setup lang="ts">
import { defineAsyncComponent, ref } from 'vue'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import { useFormat } from '@/ui/useFormat'
import { withGoods } from './afterSale'
import type { AfterSale } from './afterSale'
import OrderSection from './OrderSection.vue'
import UnitList from './UnitList.vue'
import { useReturnInstructions } from './useReturnInstructions'

const props = defineProps<{ order: AfterSale; token?: string }>()
defineEmits<{ changed: [] }>()

const ReturnDialog = defineAsyncComponent(() => import('./ReturnDialog.vue'))

const { date, deadline } = useFormat()
const catalogLanguage = useCatalogLanguage()
const instructions = useReturnInstructions(() => props.order.returns.some(({ status }) => status === 'APPROVED'))
const isRequesting = ref(false)

const hasGoods = (entry: AfterSale['returns'][number]) => withGoods([entry], props.order.items).length > 0

function stateOf({ id, status, refundId }: AfterSale['returns'][number]) {
  if (props.order.edits.some(({ returnId }) => returnId === id)) return 'EXCHANGED'
  return status === 'CLOSED' && refundId ? 'REFUNDED' : status
}
</script>

<template>
  <OrderSection :title="$t('orders.returns.title')">
    <li v-for="entry in order.returns" :key="entry.id" class="py-4">
      <p class="font-medium text-highlighted">
        {{ $t(`orders.returns.status.${stateOf(entry)}`, { number: entry.number }) }}
      </p>
      <p class="mt-0.5 text-sm text-muted">
        {{ date(entry.createdAt) }}
        <template v-if="entry.reason !== 'OTHER'">· {{ $t(`orders.returns.reasons.${entry.reason}`) }}</template>
      </p>
      <UnitList :lines="order.items" :items="entry.items" />
      <p v-if="entry.comment" class="mt-2 whitespace-pre-line">
        {{ $t('orders.returns.yourComment', { text: entry.comment }) }}
      </p>
      <p v-if="entry.staffMessage" class="mt-2 whitespace-pre-line">
        {{ $t('orders.returns.ourMessage', { text: entry.staffMessage }) }}
      </p>
      <p v-if="entry.status === 'REQUESTED' && hasGoods(entry)" class="mt-2">{{ $t('orders.returns.wait') }}</p>
      <template v-else-if="entry.status === 'APPROVED' && hasGoods(entry)">
        <p class="mt-2">{{ $t('orders.returns.send') }}</p>
        <p v-if="instructions" :lang="catalogLanguage" class="mt-2 whitespace-pre-line">{{ instructions }}</p>
      </template>
    </li>
    <template #below>
      <template v-if="order.returnableUntil">
        <p class="mt-3 text-sm text-muted">{{ $t('orders.returns.until', { at: deadline(order.returnableUntil) }) }}</p>
        <UButton color="neutral" variant="outline" class="mt-3" @click="isRequesting = true">
          {{ $t('orders.returns.open') }}
        </UButton>
      </template>
      <ReturnDialog
        v-if="isRequesting"
        v-model:open="isRequesting"
        :order="order"
        :token="token"
        @tried="$emit('changed')"
      />
    </template>
  </OrderSection>
</template>
