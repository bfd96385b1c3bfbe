<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import { useSession } from '@/account/useSession'
import ListPage from '../parts/lists/ListPage.vue'
import AppHealth from './AppHealth.vue'
import CreateAppDialog from './CreateAppDialog.vue'
import { useApps } from './useApps'
import type { App } from './useApps'

const { t } = useI18n()
const { isAdmin } = useSession()
const list = useApps()
const isCreating = ref(false)

const capabilitiesOf = (app: App) => app.capabilities.map((name) => t(`consoleApps.${name}.name`)).join(', ')
const columns = computed(() => [
  { id: 'name', header: t('consoleApps.name'), class: 'w-full' },
  { id: 'health', header: t('consoleApps.status') },
])
</script>

<template>
  <ListPage
    :title="$t('consoleApps.title')"
    :text="$t('consoleApps.lead')"
    :list="list"
    :columns="columns"
    :empty="{ title: $t('consoleApps.empty.title'), text: $t('consoleApps.empty.text') }"
  >
    <template #buttons>
      <UButton v-if="isAdmin" icon="i-lucide-plus" @click="isCreating = true">{{ $t('consoleApps.create') }}</UButton>
    </template>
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
  </ListPage>
  <CreateAppDialog v-if="isCreating" @close="isCreating = false" />
</template>
