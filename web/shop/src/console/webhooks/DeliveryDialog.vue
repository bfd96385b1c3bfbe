<script setup lang="ts">
import { computed } from 'vue'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import CopyId from '../parts/values/CopyId.vue'
import DetailList from '../parts/layout/DetailList.vue'
import JsonView from '../parts/values/JsonView.vue'
import { useTimes } from '../parts/time/useTimes'
import AttemptResult from './AttemptResult.vue'
import DeliveryStatus from './DeliveryStatus.vue'
import { ReplayWebhookDeliveryMutation } from './documents'
import { useDelivery } from './useWebhooks'
import type { Delivery } from './webhooks'

/** One delivery with its attempts and payload. */
const props = defineProps<{ opened: Delivery; canReplay: boolean }>()
const emit = defineEmits<{ replayed: []; close: [] }>()
const { full, duration } = useTimes()
const { run, pending, userErrors, fault } = useAction(ReplayWebhookDeliveryMutation)
const delivery = useDelivery(() => props.opened)
const attempts = computed(() => delivery.value.attempts.toReversed())

async function replay() {
  if (await run({ id: props.opened.id })) emit('replayed')
}
</script>

<template>
  <UModal
    open
    :title="delivery.eventType"
    :description="full(delivery.createdAt)"
    :ui="{ content: 'max-w-2xl' }"
    @update:open="emit('close')"
  >
    <template #body>
      <div class="space-y-6 text-sm">
        <DetailList>
          <dt>{{ $t('consoleWebhooks.status') }}</dt>
          <dd>
            <span role="status"><DeliveryStatus :status="delivery.status" /></span>
          </dd>
          <template v-if="delivery.status === 'PENDING' && delivery.nextAttemptAt">
            <dt>{{ $t('consoleWebhooks.delivery.nextAttempt') }}</dt>
            <dd>{{ full(delivery.nextAttemptAt) }}</dd>
          </template>
          <template v-if="delivery.waitingReason">
            <dt>{{ $t('consoleWebhooks.delivery.waiting') }}</dt>
            <dd lang="en" class="[overflow-wrap:anywhere]">{{ delivery.waitingReason }}</dd>
          </template>
          <dt>{{ $t('consoleWebhooks.delivery.messageId') }}</dt>
          <dd><CopyId :id="delivery.messageId" :label="$t('consoleWebhooks.delivery.messageId')" whole /></dd>
        </DetailList>
        <section>
          <h3 class="mb-2 font-semibold text-highlighted">{{ $t('consoleWebhooks.delivery.attempts') }}</h3>
          <ol v-if="attempts.length > 0" class="divide-y divide-(--ui-border-muted) border-y border-default">
            <li v-for="(attempt, index) in attempts" :key="index" class="py-2">
              <p class="flex flex-wrap justify-between gap-x-4">
                <AttemptResult :attempt="attempt" class="font-medium text-highlighted" />
                <span class="text-muted">{{ full(attempt.at) }} · {{ duration(attempt.durationMs) }}</span>
              </p>
              <p v-if="attempt.statusCode && attempt.error" lang="en" class="text-muted [overflow-wrap:anywhere]">
                {{ attempt.error }}
              </p>
              <pre
                v-if="attempt.responseBody"
                class="mt-1 text-xs whitespace-pre-wrap text-muted [overflow-wrap:anywhere]"
                >{{ attempt.responseBody }}</pre>
            </li>
          </ol>
          <p v-else class="text-muted">{{ $t('consoleWebhooks.delivery.noAttempts') }}</p>
        </section>
        <section>
          <h3 class="mb-2 font-semibold text-highlighted">{{ $t('consoleWebhooks.delivery.payload') }}</h3>
          <JsonView v-if="delivery.payload" :text="delivery.payload" :label="$t('consoleWebhooks.delivery.payload')" />
          <p v-else class="text-muted">{{ $t('consoleWebhooks.delivery.noPayload') }}</p>
        </section>
        <ActionErrors domain="console" :errors="userErrors" :fault="fault" />
        <div v-if="canReplay" class="flex items-center justify-between gap-4">
          <p class="text-muted">{{ $t('consoleWebhooks.replay.help') }}</p>
          <SecondaryButton icon="i-lucide-rotate-cw" class="shrink-0" :loading="pending" @click="replay">
            {{ $t('consoleWebhooks.replay.action') }}
          </SecondaryButton>
        </div>
      </div>
    </template>
  </UModal>
</template>
