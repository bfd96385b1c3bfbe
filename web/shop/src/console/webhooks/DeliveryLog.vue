<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import FilterTabs from '../parts/lists/FilterTabs.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import ListPage from '../parts/lists/ListPage.vue'
import TimeText from '../parts/time/TimeText.vue'
import { useFilters } from '../parts/lists/useFilters'
import AttemptResult from './AttemptResult.vue'
import DeliveryDialog from './DeliveryDialog.vue'
import DeliveryStatus from './DeliveryStatus.vue'
import { TestWebhookMutation } from './documents'
import ReplayFailedDialog from './ReplayFailedDialog.vue'
import { useDeliveries } from './useWebhooks'
import { DELIVERY_STATUSES } from './webhooks'
import type { Delivery, Webhook } from './webhooks'

/** A webhook's deliveries, and the buttons that send some. */
const props = defineProps<{ webhook: Webhook; canManage: boolean }>()
const emit = defineEmits<{ changed: [] }>()

const PER_PAGE = 25

const { t } = useI18n()
const toast = useToast()
const { filters, paging, tabsOf } = useFilters('status')
const status = computed(() => DELIVERY_STATUSES.find((known) => known === filters.value.status) ?? null)
const list = useDeliveries(() => ({
  webhookId: props.webhook.id,
  status: status.value,
  first: PER_PAGE,
  after: paging.after,
}))
const test = useAction(TestWebhookMutation)
const isReplayingFailed = ref(false)
const opened = shallowRef<Delivery | null>(null)

const tabs = computed(() =>
  tabsOf('status', ['', ...DELIVERY_STATUSES], (value) =>
    t(value ? `consoleWebhooks.statuses.${value}` : 'console.all'),
  ),
)
const columns = computed(() => [
  { id: 'event', header: t('consoleWebhooks.log.event') },
  { id: 'status', header: t('consoleWebhooks.status') },
  { id: 'result', header: t('consoleWebhooks.log.result'), class: 'w-full max-md:hidden' },
  { id: 'attempts', header: t('consoleWebhooks.delivery.attempts'), numeric: true, class: 'max-sm:hidden' },
  { id: 'created', header: t('consoleWebhooks.log.created'), numeric: true },
])

function reload() {
  void list.refresh()
  emit('changed')
}

async function sendTest() {
  const sent = await test.run({ id: props.webhook.id })
  if (!sent) return
  opened.value = sent.delivery
  reload()
}

function replayed() {
  opened.value = null
  toast.add({ title: t('consoleWebhooks.replayFailed.done', 1), icon: 'i-lucide-check' })
  reload()
}
</script>

<template>
  <section>
    <SectionHead :title="$t('consoleWebhooks.log.title')">
      <div v-if="canManage && webhook.enabled" class="flex flex-wrap gap-2">
        <SecondaryButton v-if="webhook.failedCount > 0" icon="i-lucide-rotate-cw" @click="isReplayingFailed = true">
          {{ $t('consoleWebhooks.replayFailed.action') }}
        </SecondaryButton>
        <UButton icon="i-lucide-send" :loading="test.pending.value" @click="sendTest">
          {{ $t('consoleWebhooks.test') }}
        </UButton>
      </div>
    </SectionHead>
    <ActionErrors domain="console" :errors="test.userErrors.value" :fault="test.fault.value" class="mb-3" />
    <FilterTabs :tabs="tabs" :current="status ?? ''" :label="$t('consoleWebhooks.status')" />
    <ListPage
      :list="list"
      :paging="paging"
      :columns="columns"
      :label="$t('consoleWebhooks.log.title')"
      :empty="{ title: $t('consoleWebhooks.log.none'), text: $t('consoleWebhooks.log.noneText') }"
      clear-on-load
    >
      <template #event="{ row }">
        <button type="button" class="py-0.5 font-medium text-primary hover:underline" @click="opened = row">
          {{ row.eventType }}
        </button>
      </template>
      <template #status="{ row }"><DeliveryStatus :status="row.status" /></template>
      <template #result="{ row }">
        <span v-if="row.waitingReason" lang="en" class="whitespace-normal text-muted [overflow-wrap:anywhere]">
          {{ row.waitingReason }}
        </span>
        <AttemptResult v-else :attempt="row.attempts.at(-1)" class="text-muted" />
      </template>
      <template #attempts="{ row }">{{ row.attempts.length }}</template>
      <template #created="{ row }"><TimeText :at="row.createdAt" class="text-muted" /></template>
    </ListPage>
    <DeliveryDialog
      v-if="opened"
      :opened="opened"
      :can-replay="canManage && webhook.enabled"
      @replayed="replayed"
      @close="opened = null"
    />
    <ReplayFailedDialog
      v-if="isReplayingFailed"
      :webhook-id="webhook.id"
      @done="reload"
      @close="isReplayingFailed = false"
    />
  </section>
</template>
