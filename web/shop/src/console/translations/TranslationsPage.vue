<script setup lang="ts">
import { useClientHandle } from '@urql/vue'
import type { CombinedError } from '@urql/core'
import { computed, reactive, ref, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { onBeforeRouteUpdate } from 'vue-router'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useSession } from '@/account/useSession'
import { LOCALES } from '@/app/i18n'
import { useShop } from '@/shop/useShop'
import FaultNotice from '@/ui/FaultNotice.vue'
import SelectField from '@/ui/SelectField.vue'
import { useFreshQuery } from '../parts/data/useFreshQuery'
import { save } from '../parts/files/download'
import FilterTabs from '../parts/lists/FilterTabs.vue'
import ListPage from '../parts/lists/ListPage.vue'
import SearchBox from '../parts/lists/SearchBox.vue'
import { useFilters } from '../parts/lists/useFilters'
import { useLeaveWarning } from '../parts/forms/useLeaveWarning'
import { useList } from '../parts/lists/useList'
import { TranslationExportQuery, TranslationsQuery } from './documents'
import type { TranslationFilter } from './documents'
import ImportTranslationsDialog from './ImportTranslationsDialog.vue'
import TranslationForm from './TranslationForm.vue'

type Kind = TranslationFilter['kind']
const CATALOGUE: Kind[] = ['PRODUCT', 'OPTION', 'CATEGORY']
const CONTENT: Kind[] = ['PAGE', 'MENU', 'SECTIONS', 'SHIPPING_METHOD', 'SHOP']
const STATUSES = ['MISSING', 'OUTDATED', 'TRANSLATED'] as const
const FRESH = { requestPolicy: 'network-only' } as const

const { can } = useSession()
const { t, locale } = useI18n()
const { shop } = useShop()
const { client } = useClientHandle()
const toast = useToast()
const { filters, paging, change, withChanges, typed } = useFilters('language', 'kind', 'status', 'q')

const nameOf = (tag: string) => new Intl.DisplayNames(locale.value, { type: 'language' }).of(tag) ?? tag
const first = computed(() => shop.value.languages[0] ?? 'en')
const languages = computed(() =>
  [...new Set([...shop.value.languages, ...LOCALES])].filter((tag) => tag !== first.value),
)
const kinds = computed(() => [...CATALOGUE, ...(can('SETTINGS_READ') ? CONTENT : [])])
const filter = computed<TranslationFilter>(() => ({
  language: languages.value.find((tag) => tag === filters.value.language) ?? languages.value[0] ?? '',
  kind: kinds.value.find((kind) => kind === filters.value.kind) ?? 'PRODUCT',
  status: STATUSES.find((status) => status === filters.value.status) ?? null,
  q: filters.value.q || null,
}))
const mayWrite = computed(() => can(CATALOGUE.includes(filter.value.kind) ? 'CATALOGUE_WRITE' : 'SETTINGS_WRITE'))
const tabs = computed(() =>
  kinds.value.map((kind) => ({
    value: kind,
    text: t(`consoleTranslations.kinds.${kind}`),
    to: withChanges({ kind, q: '' }),
  })),
)
const statuses = computed(() =>
  ['', ...STATUSES].map((value) => ({ value, text: t(`consoleTranslations.status.${value || 'all'}`) })),
)

// Not polled: rows must not move while they are edited.
const variables = () => ({ filter: filter.value, after: paging.after })
const list = useList(useFreshQuery({ query: TranslationsQuery, variables, ...FRESH }), (data) => data.translations)
const empty = computed(() => {
  const { q, status, kind } = filter.value
  return t(
    q || status
      ? 'consoleDrafts.noResults'
      : `consoleTranslations.none.${['MENU', 'SECTIONS'].includes(kind) ? kind : 'other'}`,
  )
})

const unsaved = reactive(new Set<string>())
const mayLeave = useLeaveWarning(() => unsaved.size > 0)
onBeforeRouteUpdate(mayLeave)

const importing = ref(false)
function finishImport(imported?: number) {
  if (imported !== undefined)
    toast.add({ title: t('consoleTranslations.import.done', imported), icon: 'i-lucide-check' })
  importing.value = false
  void list.refresh()
}

const exportFault = shallowRef<CombinedError>()
async function exportAll() {
  const variables = { filter: filter.value, after: null as string | null }
  let csv = '\uFEFF'
  do {
    const { data, error } = await client.query(TranslationExportQuery, { ...variables }, FRESH).toPromise()
    exportFault.value = error
    if (!data || error) return
    csv += data.translationExport.csv
    variables.after = data.translationExport.nextCursor
  } while (variables.after)
  save(`translations-${variables.filter.kind.toLowerCase()}-${variables.filter.language}.csv`, 'text/csv', csv)
}
</script>

<template>
  <ListPage
    :title="$t('consoleTranslations.title')"
    :text="$t('consoleTranslations.lead', { language: nameOf(first) })"
    :list="list"
    :paging="paging"
    :empty="empty"
    :more="[
      { label: $t('consoleTranslations.export'), icon: 'i-lucide-download', onSelect: exportAll },
      mayWrite && {
        label: $t('consoleTranslations.import.open'),
        icon: 'i-lucide-upload',
        onSelect: () => (importing = mayLeave()),
      },
    ]"
    clear-on-load
  >
    <template #above>
      <FaultNotice v-if="exportFault" :fault="exportFault" @retry="exportAll" />
      <FilterTabs :tabs="tabs" :current="filter.kind" :label="$t('consoleTranslations.kind')" />
      <div class="my-4 flex flex-wrap items-end gap-3">
        <SelectField
          :model-value="filter.language"
          :label="$t('consoleTranslations.language')"
          :options="languages.map((value) => ({ value, text: nameOf(value) }))"
          @update:model-value="change({ language: $event })"
        />
        <SelectField
          :model-value="filter.status ?? ''"
          :label="$t('consoleTranslations.status.label')"
          :options="statuses"
          @update:model-value="change({ status: $event })"
        />
        <SearchBox v-model="typed.q" :label="$t('consoleTranslations.search')" />
      </div>
      <p v-if="!shop.languages.includes(filter.language)" class="mb-4 border-l-2 border-warning py-1 pl-4 text-sm">
        {{ $t('consoleTranslations.notOffered', { language: nameOf(filter.language) }) }}
      </p>
    </template>
    <div class="divide-y divide-default border-y border-default">
      <TranslationForm
        v-for="node in list.rows"
        :key="`${node.language} ${node.objectId}`"
        :translation="node"
        :from="first"
        :readonly="!mayWrite"
        @dirty="$event ? unsaved.add(node.objectId) : unsaved.delete(node.objectId)"
      />
    </div>
  </ListPage>
  <ImportTranslationsDialog
    v-if="importing"
    :language="filter.language"
    :language-name="nameOf(filter.language)"
    @done="finishImport"
    @close="finishImport"
  />
</template>
