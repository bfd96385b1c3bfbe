<script setup lang="ts">
import { computed, ref } from 'vue'
import { useSession } from '@/account/useSession'
import { useAction } from '@/graphql/useAction'
import FaultNotice from '@/ui/FaultNotice.vue'
import TextField from '@/ui/TextField.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import PageHead from '../parts/layout/PageHead.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import IconButton from '../parts/lists/IconButton.vue'
import TimeText from '../parts/time/TimeText.vue'
import { SaveSynonymsMutation, StoreSearchQuery } from './documents'

const { can } = useSession()
const { data, error, refresh } = usePolledQuery({ query: StoreSearchQuery, variables: {} }, 15_000)
const saving = useAction(SaveSynonymsMutation)
const groups = computed(() => [...(data.value?.shop.searchSynonyms ?? [])].sort((a, b) => a.localeCompare(b)))
const change = ref<{ action: 'add' | 'edit' | 'delete'; before: string; text: string }>()
const words = computed(
  () =>
    change.value?.text
      .split(',')
      .map((word) => word.trim())
      .filter(Boolean) ?? [],
)

function start(action: 'add' | 'edit' | 'delete', text = '') {
  change.value = { action, before: text, text }
}

function save() {
  const kept = new Set(groups.value.filter((group) => group !== change.value?.before))
  if (change.value?.action !== 'delete') kept.add(words.value.join(', '))
  return saving.run({ searchSynonyms: [...kept], expectedRevision: data.value?.shop.revision })
}
</script>

<template>
  <PageHead :title="$t('consoleSearch.title')" :text="$t('consoleSearch.lead')" />
  <FaultNotice v-if="error" :fault="error" @retry="refresh" />
  <LoadingLines v-else-if="!data" :count="4" />
  <div v-else class="grid gap-x-12 gap-y-10 text-sm xl:grid-cols-2">
    <section class="min-w-0">
      <SectionHead :title="$t('consoleSearch.synonyms')" />
      <ul class="divide-y divide-default border-y border-default">
        <li v-if="groups.length === 0" class="py-4 text-muted">{{ $t('consoleSearch.noSynonyms') }}</li>
        <li v-for="group in groups" :key="group" class="flex items-center gap-1 py-2">
          <span class="grow font-medium wrap-anywhere text-highlighted">{{ group }}</span>
          <template v-if="can('SETTINGS_WRITE')">
            <IconButton
              icon="i-lucide-pencil"
              :label="`${$t('consoleSearch.actions.edit')}: ${group}`"
              @click="start('edit', group)"
            />
            <IconButton
              icon="i-lucide-trash-2"
              :label="`${$t('consoleSearch.actions.delete')}: ${group}`"
              @click="start('delete', group)"
            />
          </template>
        </li>
      </ul>
      <UButton v-if="can('SETTINGS_WRITE')" class="mt-4" @click="start('add')">
        {{ $t('consoleSearch.actions.add') }}
      </UButton>
    </section>
    <section class="min-w-0">
      <SectionHead :title="$t('consoleSearch.missed')" />
      <ol class="divide-y divide-default border-y border-default">
        <li v-if="data.missedSearches.length === 0" class="py-4 text-muted">{{ $t('consoleSearch.noneMissed') }}</li>
        <li
          v-for="{ text, count, lastSearchedAt } in data.missedSearches"
          :key="text"
          class="flex items-center justify-between gap-3 py-2"
        >
          <div class="min-w-0">
            <p class="font-medium wrap-anywhere text-highlighted">{{ text }}</p>
            <p class="text-xs text-muted">
              {{ $t('consoleSearch.count', count) }} ·
              <TimeText :at="lastSearchedAt" />
            </p>
          </div>
          <SecondaryButton
            v-if="can('SETTINGS_WRITE')"
            size="sm"
            class="shrink-0"
            :aria-label="`${$t('consoleSearch.actions.add')}: ${text}`"
            @click="start('add', `${text}, `)"
          >
            {{ $t('consoleSearch.actions.add') }}
          </SecondaryButton>
        </li>
      </ol>
    </section>
  </div>
  <FormDialog
    v-if="change"
    :title="$t(`consoleSearch.actions.${change.action}`)"
    :text="change.action === 'delete' ? change.text : $t('consoleSearch.hint')"
    :confirm="$t(change.action === 'delete' ? 'consoleSearch.actions.delete' : 'console.save')"
    :destructive="change.action === 'delete'"
    :disabled="words.length < 2 || words.length > 10"
    :action="saving"
    :submit="save"
    @tried="refresh"
    @close="change = undefined"
  >
    <TextField
      v-if="change.action !== 'delete'"
      v-model="change.text"
      name="searchSynonyms"
      :label="$t('consoleSearch.synonyms')"
      maxlength="200"
      autocapitalize="off"
      autofocus
    />
  </FormDialog>
</template>
