<script setup lang="ts">
import { computed, shallowRef, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { useSession } from '@/account/useSession'
import { useAction } from '@/graphql/useAction'
import FaultNotice from '@/ui/FaultNotice.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import IconButton from '../parts/lists/IconButton.vue'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import PageHead from '../parts/layout/PageHead.vue'
import ListPage from '../parts/lists/ListPage.vue'
import SearchBox from '../parts/lists/SearchBox.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import { useList } from '../parts/lists/useList'
import TimeText from '../parts/time/TimeText.vue'
import { useFilters } from '../parts/lists/useFilters'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { DeleteRedirectMutation, MissingPathsQuery, RedirectsQuery } from './documents'
import RedirectForm from './RedirectForm.vue'

const EVERY_MS = 15_000

const { can } = useSession()
const { t } = useI18n()
const { filters, paging, typed } = useFilters('q', 'from')
const variables = () => ({ q: filters.value.q || null, after: paging.after })
const list = useList(usePolledQuery({ query: RedirectsQuery, variables }, EVERY_MS), (data) => data.redirects)
const missing = usePolledQuery({ query: MissingPathsQuery, variables: {} }, EVERY_MS)

const paths = computed(() => missing.data.value?.missingPaths)
const columns = computed(() => [
  ...['from', 'to'].map((id) => ({
    id,
    header: t(`consoleRedirects.${id}`),
    class: 'w-1/2 whitespace-normal wrap-anywhere',
  })),
  {
    id: 'actions',
    header: t('consoleProducts.actions'),
    hideHeader: true,
    class: 'py-0',
    hidden: !can('CATALOGUE_WRITE'),
  },
])

const form = useTemplateRef('form')
const deleting = shallowRef<(typeof list.rows)[number]>()
const deletion = useAction(DeleteRedirectMutation)

function finish() {
  deleting.value = undefined
  void list.refresh()
  void missing.refresh()
}
</script>

<template>
  <PageHead :title="$t('consoleRedirects.title')" :text="$t('consoleRedirects.lead')" />
  <RedirectForm v-if="can('CATALOGUE_WRITE')" ref="form" :from="filters.from" class="mb-8" @created="finish" />
  <div class="grid gap-x-12 gap-y-10 xl:grid-cols-[minmax(0,1fr)_24rem]">
    <div class="min-w-0">
      <SearchBox v-model="typed.q" :label="$t('consoleRedirects.search')" class="mb-4" />
      <ListPage
        :list="list"
        :paging="paging"
        :columns="columns"
        :label="$t('consoleRedirects.title')"
        :empty="{ title: $t(filters.q ? 'consoleDrafts.noResults' : 'consoleRedirects.none') }"
      >
        <template #from="{ row }">
          <span class="font-medium text-highlighted">{{ row.from }}</span>
        </template>
        <template #to="{ row }">{{ row.to }}</template>
        <template #actions="{ row }">
          <IconButton
            icon="i-lucide-trash-2"
            :label="$t('consoleProducts.delete.of', { name: row.from })"
            @click="deleting = row"
          />
        </template>
      </ListPage>
    </div>
    <section class="min-w-0">
      <SectionHead :title="$t('consoleRedirects.missing.title')" />
      <FaultNotice v-if="missing.error.value" :fault="missing.error.value" @retry="missing.refresh" />
      <LoadingLines v-else-if="!paths" :count="4" />
      <p v-else-if="paths.length === 0" class="border-t border-default py-4 text-sm text-muted">
        {{ $t('consoleRedirects.missing.none') }}
      </p>
      <ol v-else class="divide-y divide-default border-y border-default text-sm">
        <li
          v-for="{ path, requests, lastRequestedAt } in paths"
          :key="path"
          class="flex items-center justify-between gap-3 py-2"
        >
          <div class="min-w-0">
            <p class="font-medium wrap-anywhere text-highlighted">{{ path }}</p>
            <p class="text-xs text-muted">
              {{ $t('consoleRedirects.missing.requests', requests) }} ·
              <TimeText :at="lastRequestedAt" />
            </p>
          </div>
          <SecondaryButton
            v-if="can('CATALOGUE_WRITE')"
            size="sm"
            :aria-label="$t('consoleRedirects.missing.actionOf', { path })"
            @click="form?.startFrom(path)"
          >
            {{ $t('consoleRedirects.missing.action') }}
          </SecondaryButton>
        </li>
      </ol>
    </section>
  </div>
  <FormDialog
    v-if="deleting"
    :title="$t('consoleRedirects.delete')"
    :text="$t('consoleRedirects.deleteText', { path: deleting.from })"
    :confirm="$t('consoleRedirects.delete')"
    destructive
    :action="deletion"
    :submit="() => deleting && deletion.run({ id: deleting.id })"
    class="wrap-anywhere"
    @close="finish"
  />
</template>
