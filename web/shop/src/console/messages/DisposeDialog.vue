<script setup lang="ts">
import { computed, onMounted, ref } from 'vue'
import QuietButton from '../parts/buttons/QuietButton.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import type { Batch } from './rounds'
import { useDisposal } from './useDisposal'
import type { Disposal } from './useDisposal'

/** Replays or discards dead letters: a preview, then the progress, then the result. */
const props = defineProps<{ disposal: Disposal; batches: readonly Batch[] }>()
const emit = defineEmits<{ done: []; close: [] }>()
const { state, plan, progress, isComplete, userErrors, fault, look, run, stop } = useDisposal(props.disposal)

const reason = ref('')
// A run keeps its batches, even if the selection behind the dialog changes.
const batches = [...props.batches]
onMounted(() => look(batches))

const mayRun = computed(
  () =>
    state.value === 'ready' && (plan.value?.handled ?? 0) > 0 && (props.disposal === 'replay' || reason.value.trim()),
)
/** The progress bar is indeterminate if the total is unknown. */
const share = computed(() => (plan.value?.more ? null : (progress.value?.handled ?? 0)))

/** `stopping` lasts until the request in flight has ended. */
const isRunning = computed(() => state.value === 'running' || state.value === 'stopping')

async function start() {
  if (!mayRun.value) return
  await run(batches, reason.value.trim())
  emit('done')
}

/** Closing the dialog stops a run first. */
const close = () => (isRunning.value ? stop() : emit('close'))
</script>

<template>
  <FormDialog
    :title="$t(`consoleMessages.${disposal}.title`)"
    :text="$t(`consoleMessages.${disposal}.text`)"
    :confirm="$t(`consoleMessages.${disposal}.action`)"
    width="lg"
    :destructive="disposal === 'discard'"
    :disabled="!mayRun"
    :persistent="isRunning"
    :action="{ userErrors, fault }"
    :submit="start"
    @close="close"
  >
    <div v-if="state === 'looking'" class="space-y-2" aria-hidden="true">
      <USkeleton class="h-5 w-2/3" />
      <USkeleton class="h-5 w-1/2" />
    </div>
    <div v-else-if="plan && state === 'ready'">
      <p class="font-medium text-highlighted">
        {{ $t(plan.more ? 'consoleMessages.atLeast' : 'consoleMessages.exactly', plan.handled) }}
      </p>
      <ul class="mt-2 space-y-1 text-sm text-muted">
        <li v-for="[queue, count] in plan.queues" :key="queue" class="flex justify-between gap-4">
          <span class="min-w-0 [overflow-wrap:anywhere]">{{ queue }}</span>
          <span class="figures">{{ count }}</span>
        </li>
      </ul>
      <p v-if="plan.missing > 0" class="mt-2 text-sm text-warning">
        {{ $t('consoleMessages.missing', plan.missing) }}
      </p>
    </div>
    <div v-else-if="state !== 'ready'" role="status">
      <UProgress
        v-if="isRunning"
        :model-value="share"
        :max="Math.max(plan?.handled ?? 1, 1)"
        :aria-label="$t('consoleMessages.progress')"
      />
      <p v-if="progress || state === 'done'" class="mt-3 font-medium text-highlighted">
        {{ $t(`consoleMessages.${disposal}.done`, progress?.handled ?? 0) }}
      </p>
      <p v-if="state === 'done' && !isComplete" class="mt-1 text-sm text-warning">
        {{ $t('consoleMessages.stopped') }}
      </p>
    </div>

    <UFormField
      v-if="disposal === 'discard' && state === 'ready'"
      :label="$t('consoleMessages.discard.reason')"
      required
    >
      <UInput v-model="reason" maxlength="500" class="w-full" />
    </UFormField>
    <template #buttons>
      <SecondaryButton v-if="isRunning" icon="i-lucide-square" :loading="state === 'stopping'" @click="stop">
        {{ $t('consoleMessages.stop') }}
      </SecondaryButton>
      <template v-else-if="state === 'done'">
        <QuietButton :to="{ name: 'console-audit' }">
          {{ $t('consoleMessages.toAudit') }}
        </QuietButton>
        <UButton @click="emit('close')">{{ $t('console.close') }}</UButton>
      </template>
    </template>
  </FormDialog>
</template>
