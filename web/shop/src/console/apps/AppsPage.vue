<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import { useSession } from '@/account/useSession'
import FaultNotice from '@/ui/FaultNotice.vue'
import PageHead from '../parts/layout/PageHead.vue'
import DataTable from '../parts/lists/DataTable.vue'
import AppHealth from './AppHealth.vue'
import CreateAppDialog from './CreateAppDialog.vue'
import { useApps } from './useApps'
import type { App } from './useApps'

const { t } = useI18n()
const { isAdmin } = useSession()
const { apps, error, fetching, refresh } = useApps()
const isCreating = ref(false)

const keyOf = ({ id }: App) => id
const capabilitiesOf = (app: App) => app.capabilities.map((name) => t(`consoleApps.${name}.name`)).join(', ')
const columns = computed(() => [
  { id: 'name', header: t('consoleApps.name'), class: 'w-full' },
  { id: 'health', header: t('consoleApps.status') },
])
</script>

<template>
  <PageHead :title="$t('consoleApps.title')" :text="$t('consoleApps.lead')">
    <UButton v-if="isAdmin" icon="i-lucide-plus" @click="isCreating = true">{{ $t('consoleApps.create') }}</UButton>
  </PageHead>
  <FaultNotice v-if="error" :fault="error" @retry="refresh" />
  <DataTable
    v-else
    :rows="apps"
    :columns="columns"
    :label="$t('consoleApps.title')"
    :row-key="keyOf"
    :fetching="fetching"
    :empty="{ title: $t('consoleApps.empty.title'), text: $t('consoleApps.empty.text') }"
  >
    <template #name="{ row }">
      <div class="wrap-anywhere whitespace-normal">
        <RouterLink
          :to="{ name: 'console-app', params: { id: row.id } }"
          class="font-medium text-primary hover:underline"
        >
          {{ row.name }}
        </RouterLink>
        <p class="text-toned">{{ capabilitiesOf(row) }}</p>
        <p class="text-xs text-muted">{{ row.url }}</p>
      </div>
    </template>
    <template #health="{ row }"><AppHealth :app="row" /></template>
  </DataTable>
  <CreateAppDialog v-if="isCreating" @close="isCreating = false" />
</template>
