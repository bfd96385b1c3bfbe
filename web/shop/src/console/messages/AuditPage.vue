<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import ActDetails from '../parts/audit/ActDetails.vue'
import ActorName from '../parts/audit/ActorName.vue'
import ListPage from '../parts/lists/ListPage.vue'
import CopyId from '../parts/values/CopyId.vue'
import TimeText from '../parts/time/TimeText.vue'
import { useActTexts } from '../parts/audit/useActTexts'
import { useFilters } from '../parts/lists/useFilters'
import MessageTabs from './MessageTabs.vue'
import { useAuditLog } from './useMessages'
import type { OperatorAct } from './useMessages'

const PER_PAGE = 50
/** The subject of an entry that is not about one record. */
const NIL_ID = '00000000-0000-0000-0000-000000000000'

const { t } = useI18n()
const { nameOf, remarkOf } = useActTexts()
const { paging } = useFilters()
const list = useAuditLog(PER_PAGE, () => paging.after)

const columns = computed(() => [
  { id: 'when', header: t('consoleMessages.audit.when') },
  { id: 'what', header: t('consoleMessages.audit.what') },
  { id: 'about', header: t('consoleMessages.audit.about'), class: 'max-sm:hidden' },
  { id: 'why', header: t('consoleMessages.audit.why'), class: 'w-full max-sm:hidden' },
  { id: 'who', header: t('consoleMessages.audit.who'), class: 'max-md:hidden' },
])
</script>

<template>
  <ListPage
    :title="$t('console.system')"
    :text="$t('consoleMessages.audit.lead')"
    :list="list"
    :paging="paging"
    :columns="columns"
    :label="$t('consoleMessages.audit.title')"
    :row-key="(act: OperatorAct) => `${act.service}-${act.id}`"
    :empty="{ title: $t('consoleMessages.audit.none'), text: $t('consoleMessages.audit.noneText') }"
    keep-rows-on-error
  >
    <template #above>
      <MessageTabs current="audit" />
    </template>
    <template #when="{ row }"><TimeText :at="row.actedAt" class="text-muted" /></template>
    <template #what="{ row }">
      <span class="font-medium text-highlighted">{{ nameOf(row.action) }}</span>
      <span v-if="remarkOf(row.outcome)" class="ml-2 text-warning">{{ remarkOf(row.outcome) }}</span>
      <!-- On a phone, the right-hand columns move below. -->
      <p class="text-xs text-muted sm:hidden">{{ row.queue ?? row.service }}</p>
      <ActDetails v-if="row.reason" :text="row.reason" class="mt-0.5 text-toned sm:hidden" />
    </template>
    <template #about="{ row }">
      <CopyId v-if="row.subjectId !== NIL_ID" :id="row.subjectId" :label="$t('consoleMessages.audit.about')" />
      <p class="text-xs text-muted">{{ row.queue ?? row.service }}</p>
    </template>
    <template #why="{ row }">
      <ActDetails :text="row.reason ?? '–'" />
    </template>
    <template #who="{ row }">
      <ActorName :actor="row.actor" />
    </template>
  </ListPage>
</template>
