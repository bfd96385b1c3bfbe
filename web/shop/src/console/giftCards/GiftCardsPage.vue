<script setup lang="ts">
import { ref } from 'vue'
import { useSession } from '@/account/useSession'
import ListPage from '../parts/lists/ListPage.vue'
import SearchBox from '../parts/lists/SearchBox.vue'
import { useFilters } from '../parts/lists/useFilters'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { useList } from '../parts/lists/useList'
import CreateGiftCardDialog from './CreateGiftCardDialog.vue'
import { GiftCardsQuery } from './documents'
import GiftCardTable from './GiftCardTable.vue'
import UnsentGiftCards from './UnsentGiftCards.vue'

const EVERY_MS = 30_000
const MAX_SEARCH_LENGTH = 100

const { can } = useSession()
const { filters, paging, retype } = useFilters('q')
const variables = () => ({ after: paging.after, search: filters.value.q.slice(0, MAX_SEARCH_LENGTH) || null })
const list = useList(usePolledQuery({ query: GiftCardsQuery, variables }, EVERY_MS), (data) => data.giftCards)
const isCreating = ref(false)

/** A pasted code is cut to its last four characters, which keeps it out of the URL. */
const search = (text: string) => retype({ q: text.replace(/^(?:[a-z\d]{4}-){3,}(?=[a-z\d]{4}$)/i, '') })
</script>

<template>
  <ListPage :title="$t('consoleGiftCards.title')" :text="$t('consoleGiftCards.lead')" :list="list" :paging="paging">
    <template #buttons>
      <UButton v-if="can('REFUNDS_WRITE')" icon="i-lucide-plus" @click="isCreating = true">
        {{ $t('consoleGiftCards.create.action') }}
      </UButton>
    </template>
    <template #above>
      <UnsentGiftCards />
      <SearchBox
        :model-value="filters.q"
        :label="$t('consoleGiftCards.search')"
        class="mb-5 max-w-lg"
        @update:model-value="search"
      />
    </template>
    <template #table>
      <GiftCardTable
        :cards="list.rows"
        :fetching="list.fetching"
        :empty-text="$t(`consoleGiftCards.${filters.q ? 'noMatch' : 'empty'}`)"
      />
    </template>
  </ListPage>
  <CreateGiftCardDialog v-if="isCreating" @tried="list.refresh" @close="isCreating = false" />
</template>
