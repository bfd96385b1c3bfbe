<script setup lang="ts">
import { useEventListener } from '@vueuse/core'
import { computed } from 'vue'
import ActionErrors from '@/ui/ActionErrors.vue'
import { useErrorText } from '@/ui/useErrorText'
import { useFormat } from '@/ui/useFormat'
import QuietButton from '../../parts/buttons/QuietButton.vue'
import PriceDialog from './PriceDialog.vue'
import { usePriceJob } from './usePriceJob'
import type { Selection } from './useSelection'

/** A price change from preview to result. It opens with a `selection`, or if this tab has an unfinished change. */
defineProps<{ selection: Selection | null }>()
const emit = defineEmits<{ done: []; close: [] }>()
const { number } = useFormat()
const textOf = useErrorText('console')
const { job, start, resume, pause, isRunning, userErrors, fault } = usePriceJob()

const left = computed(() => job.value?.waiting.length ?? 0)
const state = computed(() => (isRunning.value ? 'running' : left.value > 0 ? 'paused' : 'done'))
useEventListener('beforeunload', (event) => left.value > 0 && event.preventDefault())

function close() {
  job.value = null
  emit('done')
}

const proceed = () => ({ running: pause, paused: resume, done: close })[state.value]()
</script>

<template>
  <UModal
    v-if="job"
    open
    :title="$t(`consoleProducts.job.${state}.title`)"
    :description="$t(`consoleProducts.job.${state}.text`)"
    :close="false"
    :dismissible="state === 'done'"
    :ui="{ body: 'space-y-4 text-sm', description: 'mt-2 text-toned' }"
    @update:open="close"
  >
    <template #body>
      <UProgress :model-value="job.total - left" :max="job.total" />
      <p role="status">
        {{
          $t('consoleProducts.job.progress', {
            done: number(job.total - left - job.skipped.length),
            total: number(job.total),
          })
        }}
      </p>
      <template v-if="job.skipped.length > 0">
        <p class="font-medium text-error">{{ $t('consoleProducts.job.skipped', job.skipped.length) }}</p>
        <ul tabindex="0" class="max-h-48 space-y-1 overflow-y-auto [overflow-wrap:anywhere]">
          <li v-for="{ sku, error } in job.skipped" :key="sku">
            <b class="font-medium">{{ sku }}</b>
            {{ textOf(error) }}
          </li>
        </ul>
      </template>
      <ActionErrors domain="console" :errors="userErrors" :fault="fault" />
      <div class="flex flex-row-reverse flex-wrap gap-2">
        <UButton @click="proceed">{{ $t(`consoleProducts.job.${state}.action`) }}</UButton>
        <QuietButton v-if="state === 'paused'" @click="close">
          {{ $t('consoleProducts.job.discard') }}
        </QuietButton>
      </div>
    </template>
  </UModal>
  <PriceDialog v-else-if="selection" :selection="selection" @confirm="start" @close="emit('close')" />
</template>
