<script setup lang="ts">
import { computed, ref } from 'vue'
import { useSession } from '@/account/useSession'
import { usePagedList } from '@/graphql/usePagedList'
import FaultNotice from '@/ui/FaultNotice.vue'
import PageHead from '../parts/layout/PageHead.vue'
import PageTurner from '../parts/lists/PageTurner.vue'
import SearchBox from '../parts/lists/SearchBox.vue'
import { useFilters } from '../parts/lists/useFilters'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import CreateGiftCardDialog from './CreateGiftCardDialog.vue'
import { GiftCardsQuery } from './documents'
import GiftCardTable from './GiftCardTable.vue'
import UnsentGiftCards from './UnsentGiftCards.vue'

const EVERY_MS = 30_000
const MAX_SEARCH_LENGTH = 100

const { can } = useSession()
const { filters, paging, retype } = useFilters('q')
const variables = computed(() => ({
  after: paging.after,
  search: filters.value.q.slice(0, MAX_SEARCH_LENGTH) || null,
}))
const { data, error, fetching, refresh } = usePolledQuery({ query: GiftCardsQuery, variables }, EVERY_MS)

const { nodes: cards, next } = usePagedList(() => data.value?.giftCards)
const isCreating = ref(false)

/** A pasted code is cut to its last four characters, which keeps it out of the URL. */
const search = (text: string) => retype({ q: text.replace(/^(?:[a-z\d]{4}-){3,}(?=[a-z\d]{4}$)/i, '') })
</script>

<template>
  <PageHead :title="$t('consoleGiftCards.title')" :text="$t('consoleGiftCards.lead')">
    <UButton v-if="can('REFUNDS_WRITE')" icon="i-lucide-plus" @click="isCreating = true">
      {{ $t('consoleGiftCards.create.action') }}
    </UButton>
  </PageHead>
  <UnsentGiftCards />
  <SearchBox
    :model-value="filters.q"
    :label="$t('consoleGiftCards.search')"
    class="mb-5 max-w-lg"
    @update:model-value="search"
  />
  <FaultNotice v-if="error" :fault="error" @retry="refresh" />
  <template v-else>
    <GiftCardTable
      :cards="cards"
      :fetching="fetching"
      :empty-text="$t(`consoleGiftCards.${filters.q ? 'noMatch' : 'empty'}`)"
    />
    <PageTurner :paging="paging" :next="next" />
  </template>
  <CreateGiftCardDialog v-if="isCreating" @tried="refresh" @close="isCreating = false" />
</template>
