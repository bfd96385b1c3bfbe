<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { ResultOf } from '@/graphql/tada'
import MoneyText from '@/ui/MoneyText.vue'
import { useFormat } from '@/ui/useFormat'
import DataTable from '../parts/lists/DataTable.vue'
import RowLink from '../parts/lists/RowLink.vue'
import type { GiftCardFields } from './documents'
import GiftCardStatus from './GiftCardStatus.vue'

type GiftCard = ResultOf<typeof GiftCardFields>

defineProps<{ cards: readonly GiftCard[]; fetching: boolean; emptyText?: string }>()

const { t } = useI18n()
const { date } = useFormat()
const columns = computed(() => [
  { id: 'card', header: t('consoleGiftCards.card'), class: 'w-full whitespace-normal' },
  { id: 'status', header: t('consoleOrders.state') },
  { id: 'issued', header: t('consoleGiftCards.kinds.ISSUED'), class: 'max-md:hidden' },
  { id: 'amount', header: t('consoleGiftCards.initial'), numeric: true, class: 'max-sm:hidden' },
  { id: 'balance', header: t('consoleGiftCards.balance'), numeric: true },
])
</script>

<template>
  <DataTable
    :rows="cards"
    :columns="columns"
    :label="$t('consoleGiftCards.title')"
    :fetching="fetching"
    :empty="{ title: $t('consoleGiftCards.none'), text: emptyText }"
  >
    <template #card="{ row }">
      <RowLink :to="{ name: 'console-gift-card', params: { id: row.id } }">
        {{ $t('consoleGiftCards.ending', { last: row.lastCharacters }) }}
      </RowLink>
      <p class="line-clamp-2 wrap-anywhere text-muted">
        {{
          row.note ?? $t(`consoleGiftCards.sources.${row.replaces ? 'imported' : row.source}`, { last: row.replaces })
        }}
      </p>
    </template>
    <template #status="{ row }"><GiftCardStatus :card="row" /></template>
    <template #issued="{ row }">
      <span class="text-muted">{{ date(row.createdAt) }}</span>
    </template>
    <template #amount="{ row }"><MoneyText :value="row.amount" class="text-muted" /></template>
    <template #balance="{ row }"><MoneyText :value="row.balance" /></template>
  </DataTable>
</template>
