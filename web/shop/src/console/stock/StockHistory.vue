<script setup lang="ts">
import { ref } from 'vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import ConsoleLink from '../parts/access/ConsoleLink.vue'
import ActorName from '../parts/audit/ActorName.vue'
import QuietButton from '../parts/buttons/QuietButton.vue'
import TimeText from '../parts/time/TimeText.vue'
import { signed } from './count'
import { useLocations } from './useLocations'
import { useMovements } from './useStock'

/** The changes of a variant's stock on hand, newest first. */
const props = defineProps<{ id: string }>()
const { hasSeveral } = useLocations()
const cursors = ref<string[]>([])
const list = useMovements(() => ({ id: props.id, after: cursors.value.at(-1) ?? null }))

/** The history stores an account as its bare id. */
const actorOf = (stored: string) => (stored.includes(':') ? stored : `user:${stored}`)
</script>

<template>
  <h3 class="mt-6 mb-2 text-sm font-medium text-muted">{{ $t('consoleStock.history.title') }}</h3>
  <FaultNotice v-if="list.error" :fault="list.error" @retry="list.refresh" />
  <p v-else-if="!list.fetching && list.rows.length === 0" class="text-sm text-muted">
    {{ $t('consoleStock.history.none') }}
  </p>
  <ol v-else class="divide-y divide-(--ui-border-muted) border-y border-default text-sm">
    <li v-for="move in list.rows" :key="move.id" class="grid grid-cols-[3.5rem_1fr_auto] gap-x-3 py-2">
      <span class="figures font-medium" :class="move.change < 0 ? 'text-warning' : 'text-success'">
        {{ signed(move.change) }}
      </span>
      <div class="wrap-anywhere">
        <template v-if="move.kind === 'TRANSFERRED'">
          {{ $t(`consoleStock.history.${move.change < 0 ? 'to' : 'from'}`, { location: move.reason }) }}
        </template>
        <template v-else>
          {{ [$t(`consoleStock.history.${move.kind}`), move.reason].filter(Boolean).join(' · ') }}
        </template>
        <p class="flex flex-wrap gap-x-3 text-muted">
          <span v-if="hasSeveral">{{ move.locationName }}</span>
          <ConsoleLink
            v-if="move.orderId"
            :to="{ name: 'console-order', params: { id: move.orderId } }"
            class="text-primary hover:underline"
          >
            {{ move.order?.number ?? $t('consoleStock.anOrder') }}
          </ConsoleLink>
          <ActorName v-if="move.actor && !['seed', 'orders'].includes(move.actor)" :actor="actorOf(move.actor)" />
        </p>
      </div>
      <TimeText :at="move.at" class="text-muted" />
    </li>
  </ol>
  <div class="mt-2 flex gap-2">
    <QuietButton v-if="cursors.length > 0" size="sm" @click="cursors.pop()">
      {{ $t('consoleStock.history.newer') }}
    </QuietButton>
    <QuietButton v-if="list.next" size="sm" @click="list.fetching || cursors.push(list.next)">
      {{ $t('consoleStock.history.older') }}
    </QuietButton>
  </div>
</template>
