<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useSession } from '@/account/useSession'
import { usePageTitle } from '@/app/usePageTitle'
import FaultNotice from '@/ui/FaultNotice.vue'
import MoneyText from '@/ui/MoneyText.vue'
import { useFormat } from '@/ui/useFormat'
import ConsoleLink from '../parts/access/ConsoleLink.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import DataTable from '../parts/lists/DataTable.vue'
import DetailList from '../parts/layout/DetailList.vue'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import PageHead from '../parts/layout/PageHead.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { GiftCardQuery } from './documents'
import GiftCardDialog from './GiftCardDialog.vue'
import type { Action } from './GiftCardDialog.vue'
import GiftCardStatus from './GiftCardStatus.vue'

const props = defineProps<{ id: string }>()

const EVERY_MS = 30_000
/** The API returns only the latest ones. */
const MAX_TRANSACTIONS = 100

const { can } = useSession()
const { t } = useI18n()
const { dateTime } = useFormat()
const { data, error, fetching, refresh } = usePolledQuery(
  { query: GiftCardQuery, variables: computed(() => ({ id: props.id })) },
  EVERY_MS,
)

const card = computed(() => data.value?.giftCard)
const title = computed(() =>
  card.value ? t('consoleGiftCards.name', { last: card.value.lastCharacters }) : t('consoleGiftCards.card'),
)
usePageTitle(() => title.value)

const asked = ref<Action | null>(null)
const actions = computed<Action[]>(() => {
  if (!card.value || !can('REFUNDS_WRITE')) return []
  return card.value.disabled ? ['note', 'enable'] : ['note', 'disable', 'send']
})

const rows = computed(
  () => card.value?.transactions?.map((entry, index) => ({ ...entry, id: String(index) })).reverse() ?? [],
)
const columns = computed(() => [
  { id: 'kind', header: t('consoleGiftCards.transaction'), class: 'w-full whitespace-normal' },
  { id: 'date', header: t('consoleOrders.date') },
  { id: 'amount', header: t('consoleOrders.refundsDue.amount'), numeric: true },
])
</script>

<template>
  <PageHead :title="title" :up="{ to: { name: 'console-gift-cards' }, text: $t('consoleGiftCards.title') }">
    <template #beside><GiftCardStatus v-if="card" :card="card" /></template>
    <!-- Keyed by position, so that the focus stays on the button that disables and enables. -->
    <SecondaryButton v-for="(action, index) in actions" :key="index" @click="asked = action">
      {{ $t(`consoleGiftCards.${action}.action`) }}
    </SecondaryButton>
  </PageHead>
  <FaultNotice v-if="error" :fault="error" @retry="refresh" />
  <LoadingLines v-else-if="fetching" :count="5" />
  <p v-else-if="!card" class="border-t border-default py-10 text-muted">
    {{ $t('console.errors.GIFT_CARD_NOT_FOUND') }}
  </p>
  <div v-else class="max-w-3xl space-y-8">
    <p v-if="card.test" class="border-l-2 border-warning pl-3 text-sm">{{ $t('consoleGiftCards.test') }}</p>
    <DetailList class="items-baseline">
      <dt>{{ $t('consoleGiftCards.balance') }}</dt>
      <dd><MoneyText :value="card.balance" class="text-heading font-semibold text-highlighted" /></dd>
      <dt>{{ $t('consoleGiftCards.initial') }}</dt>
      <dd><MoneyText :value="card.amount" /></dd>
      <dt>{{ $t('consoleGiftCards.source') }}</dt>
      <dd>{{ $t(`consoleGiftCards.sources.${card.replaces ? 'imported' : card.source}`, { last: card.replaces }) }}</dd>
      <template v-if="card.note">
        <dt>{{ $t('consoleGiftCards.note.label') }}</dt>
        <dd class="wrap-anywhere">{{ card.note }}</dd>
      </template>
    </DetailList>
    <section>
      <SectionHead
        :title="
          $t(`consoleGiftCards.${rows.length < MAX_TRANSACTIONS ? 'transactions' : 'latest'}`, { n: MAX_TRANSACTIONS })
        "
      />
      <DataTable
        :rows="rows"
        :columns="columns"
        :label="$t('consoleGiftCards.transactions')"
        :empty="{ title: $t('console.none') }"
      >
        <template #kind="{ row }">
          <span class="mr-3">
            {{ $t(`consoleGiftCards.kinds.${card.replaces && row.kind === 'WITHDRAWN' ? 'spentBefore' : row.kind}`) }}
          </span>
          <ConsoleLink
            v-if="row.orderId"
            :to="{ name: 'console-order', params: { id: row.orderId } }"
            class="inline-block text-primary underline"
          >
            {{ $t('consoleGiftCards.viewOrder') }}
          </ConsoleLink>
        </template>
        <template #date="{ row }">
          <time :datetime="row.createdAt" class="text-muted">{{ dateTime(row.createdAt) }}</time>
        </template>
        <template #amount="{ row }"><MoneyText :value="row.amount" /></template>
      </DataTable>
    </section>
    <GiftCardDialog v-if="asked" :card="card" :action="asked" @tried="refresh" @close="asked = null" />
  </div>
</template>
