<script setup lang="ts">
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import LineDetails from '@/orders/LineDetails.vue'
import MoneyText from '@/ui/MoneyText.vue'
import { isZero } from '@/ui/money'
import { useFormat } from '@/ui/useFormat'
import type { ConsoleOrder } from '../orders/useOrders'
import type { Destination } from './payout'
import PayoutNote from './PayoutNote.vue'
import type { Preview } from './useRefundPreview'

/** The amount and the side effects of a refund that is not confirmed yet. */
defineProps<{ preview: Preview | null; loading: boolean; order: ConsoleOrder; destination: Destination }>()
const { money } = useFormat()
const catalogLanguage = useCatalogLanguage()
</script>

<template>
  <div role="status" class="min-h-28 space-y-2 rounded bg-muted p-3 text-sm">
    <template v-if="preview">
      <dl class="space-y-1">
        <div v-for="item in preview.items" :key="item.itemId" class="flex justify-between gap-4">
          <dt :lang="catalogLanguage" class="[overflow-wrap:anywhere]">
            {{ item.quantity > 0 ? `${item.quantity} × ` : '' }}{{ item.name }}
            <LineDetails :line="order.items.find(({ id }) => id === item.itemId)" class="pl-6" />
          </dt>
          <dd class="figures"><MoneyText :value="item.amount" /></dd>
        </div>
        <div v-if="!isZero(preview.shipping.amount)" class="flex justify-between gap-4">
          <dt>{{ $t('consoleAfterSale.preview.shipping') }}</dt>
          <dd class="figures"><MoneyText :value="preview.shipping" /></dd>
        </div>
        <div class="flex justify-between gap-4 font-semibold text-highlighted">
          <dt>{{ $t('consoleAfterSale.preview.total') }}</dt>
          <dd class="figures"><MoneyText :value="preview.amount" /></dd>
        </div>
      </dl>
      <p v-if="!isZero(preview.tax.amount)">{{ $t('consoleAfterSale.preview.tax', { amount: money(preview.tax) }) }}</p>
      <p v-if="preview.cancelsOrder">{{ $t('consoleAfterSale.preview.cancelsOrder') }}</p>
      <p v-else-if="preview.cancelledQuantity > 0">
        {{ $t('consoleAfterSale.preview.cancels', preview.cancelledQuantity) }}
      </p>
      <PayoutNote :order="order" :amount="preview.amount" :offset="preview.offset" :destination="destination" />
    </template>
    <p v-else>{{ $t(`consoleAfterSale.preview.${loading ? 'loading' : 'empty'}`) }}</p>
  </div>
</template>
