<script setup lang="ts">
import { watch } from 'vue'
import type { Connection } from '@/graphql/usePagedList'
import ActionErrors from '@/ui/ActionErrors.vue'
import { pagesOf } from '../data/useLongRead'
import type { useLongRead } from '../data/useLongRead'
import { MAX_SELECTED } from './useSelection'

/** The actions on a list's selected rows. They stay at the bottom of the window, so that selecting moves no row. */
const props = defineProps<{
  /** The actions read with it too, so that the bar shows their progress. */
  reading: ReturnType<typeof useLongRead>
  /** Reads the ids of all matching rows. A list with one page has none. */
  matching?: (after: string | null) => Promise<Connection<{ id: string }>>
}>()
const chosen = defineModel<readonly string[]>({ required: true })
watch(chosen, () => props.reading.cancel())

async function selectMatching() {
  const rows = props.matching && (await props.reading.collect(pagesOf(props.matching), MAX_SELECTED))
  if (rows) chosen.value = rows.map(({ id }) => id)
}
</script>

<template>
  <section
    v-show="chosen.length > 0"
    :aria-label="$t('console.selection.title')"
    class="sticky bottom-0 z-20 mt-4 flex flex-wrap items-center justify-between gap-2 rounded-lg border border-accented bg-default p-3 shadow-lg"
  >
    <div class="flex flex-wrap items-center gap-x-3">
      <p role="status" class="text-sm font-medium text-highlighted">
        {{
          reading.pending.value
            ? $t('console.export.progress', { n: reading.count.value })
            : $t(`console.selection.${chosen.length < MAX_SELECTED ? 'selected' : 'limit'}`, { n: chosen.length })
        }}
      </p>
      <UButton v-if="matching" variant="link" size="sm" class="px-0" @click="selectMatching">
        {{ $t('console.selection.all', { max: MAX_SELECTED }) }}
      </UButton>
      <UButton variant="link" size="sm" class="px-0" @click="chosen = []">{{ $t('console.selection.clear') }}</UButton>
    </div>
    <div class="flex flex-wrap gap-2"><slot /></div>
    <ActionErrors domain="console" :errors="[]" :fault="reading.fault.value" class="w-full" />
  </section>
</template>
