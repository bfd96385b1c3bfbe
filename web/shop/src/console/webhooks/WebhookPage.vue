<script setup lang="ts">
import { computed } from 'vue'
import { useSession } from '@/account/useSession'
import FaultNotice from '@/ui/FaultNotice.vue'
import DetailList from '../parts/layout/DetailList.vue'
import PageHead from '../parts/layout/PageHead.vue'
import { useTimes } from '../parts/time/useTimes'
import DeliveryLog from './DeliveryLog.vue'
import { useEventTypes, useWebhook } from './useWebhooks'
import WebhookActions from './WebhookActions.vue'
import WebhookHealth from './WebhookHealth.vue'

const props = defineProps<{ id: string }>()
const { can } = useSession()
const { full } = useTimes()
const { webhook, error, refresh } = useWebhook(() => props.id)
const { eventTypes } = useEventTypes()

/** Managing a webhook also needs the permission to read everything that it sends. */
const canManage = computed(
  () =>
    can('SYSTEM_WRITE') &&
    eventTypes.value.every(({ name, permission }) => !webhook.value?.events.includes(name) || can(permission)),
)
</script>

<template>
  <PageHead
    :title="$t('consoleWebhooks.webhook')"
    :up="{ to: { name: 'console-webhooks' }, text: $t('consoleWebhooks.title') }"
  >
    <template #beside><WebhookHealth v-if="webhook" :webhook="webhook" class="text-sm" /></template>
    <WebhookActions v-if="webhook && canManage" :webhook="webhook" />
  </PageHead>
  <div v-if="webhook" class="space-y-8">
    <div v-if="!webhook.enabled" class="border-l-2 border-warning py-1 pl-4 text-sm">
      <p class="text-toned">{{ $t('consoleWebhooks.disabledNotice') }}</p>
      <p v-if="webhook.disabledReason" lang="en" class="mt-1 text-muted">{{ webhook.disabledReason }}</p>
    </div>
    <DetailList class="max-w-3xl">
      <dt>{{ $t('consoleWebhooks.url') }}</dt>
      <dd class="[overflow-wrap:anywhere]">{{ webhook.url }}</dd>
      <template v-if="webhook.description">
        <dt>{{ $t('consoleWebhooks.description') }}</dt>
        <dd class="[overflow-wrap:anywhere]">{{ webhook.description }}</dd>
      </template>
      <dt>{{ $t('consoleWebhooks.events') }}</dt>
      <dd>{{ webhook.events.join(', ') }}</dd>
      <dt>{{ $t('consoleWebhooks.lastSuccess') }}</dt>
      <dd>{{ webhook.lastSuccessAt ? full(webhook.lastSuccessAt) : '–' }}</dd>
      <dt>{{ $t('consoleWebhooks.created') }}</dt>
      <dd>{{ full(webhook.createdAt) }}</dd>
      <template v-if="webhook.previousSecretExpiresAt">
        <dt>{{ $t('consoleWebhooks.previousSecret') }}</dt>
        <dd>{{ $t('consoleWebhooks.validUntil', { time: full(webhook.previousSecretExpiresAt) }) }}</dd>
      </template>
    </DetailList>
    <DeliveryLog :webhook="webhook" :can-manage="canManage" @changed="refresh" />
  </div>
  <FaultNotice v-else-if="error" :fault="error" @retry="refresh" />
  <p v-else-if="webhook === null" class="border-t border-default py-10 text-muted">
    {{ $t('consoleWebhooks.unknown') }}
  </p>
  <USkeleton v-else class="h-64 w-full" />
</template>
