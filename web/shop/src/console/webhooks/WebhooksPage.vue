<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import { useSession } from '@/account/useSession'
import ListPage from '../parts/lists/ListPage.vue'
import TimeText from '../parts/time/TimeText.vue'
import CreateWebhookDialog from './CreateWebhookDialog.vue'
import { useWebhooks } from './useWebhooks'
import WebhookHealth from './WebhookHealth.vue'

const { t } = useI18n()
const { can } = useSession()
const list = useWebhooks()
const isCreating = ref(false)

const columns = computed(() => [
  { id: 'url', header: t('consoleWebhooks.url'), class: 'w-full' },
  { id: 'health', header: t('consoleWebhooks.status') },
  { id: 'success', header: t('consoleWebhooks.lastSuccess'), class: 'whitespace-nowrap max-sm:hidden' },
])
</script>

<template>
  <ListPage
    :title="$t('consoleWebhooks.title')"
    :text="$t('consoleWebhooks.lead')"
    :list="list"
    :columns="columns"
    :empty="{ title: $t('consoleWebhooks.empty.title'), text: $t('consoleWebhooks.empty.text') }"
  >
    <template #buttons>
      <UButton v-if="can('SYSTEM_WRITE')" icon="i-lucide-plus" @click="isCreating = true">
        {{ $t('consoleWebhooks.create') }}
      </UButton>
    </template>
    <template #url="{ row }">
      <div class="whitespace-normal [overflow-wrap:anywhere]">
        <RouterLink
          :to="{ name: 'console-webhook', params: { id: row.id } }"
          class="font-medium text-primary hover:underline"
        >
          {{ row.url }}
        </RouterLink>
        <p v-if="row.description" class="text-toned">{{ row.description }}</p>
        <p class="text-xs text-muted">{{ row.events.join(', ') }}</p>
      </div>
    </template>
    <template #health="{ row }"><WebhookHealth :webhook="row" /></template>
    <template #success="{ row }">
      <TimeText v-if="row.lastSuccessAt" :at="row.lastSuccessAt" class="text-muted" />
      <span v-else class="text-muted">–</span>
    </template>
  </ListPage>
  <CreateWebhookDialog v-if="isCreating" @close="isCreating = false" />
</template>
