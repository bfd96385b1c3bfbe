<script setup lang="ts">
import { computed, nextTick, useTemplateRef } from 'vue'
import { useFormat } from '@/ui/useFormat'
import type { MetadataItem } from '@/ui/metadata'
import QuietButton from '../parts/buttons/QuietButton.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import { LIMITS, problemOf } from './metadataForm'

/** The inputs for one list of metadata. */
defineProps<{ title: string; help: string }>()
const rows = defineModel<MetadataItem[]>({ required: true })
const { number } = useFormat()
const fieldset = useTemplateRef('fieldset')
const problem = computed(() => problemOf(rows.value))

async function add() {
  rows.value = [...rows.value, { key: '', value: '' }]
  await nextTick()
  fieldset.value?.querySelector<HTMLElement>('li:last-child input')?.focus()
}

function remove(index: number) {
  rows.value = rows.value.toSpliced(index, 1)
}
</script>

<template>
  <fieldset ref="fieldset" class="min-w-0">
    <legend class="text-sm font-semibold text-highlighted">{{ title }}</legend>
    <p class="text-sm text-muted">{{ help }}</p>
    <ul>
      <li
        v-for="(row, index) in rows"
        :key="index"
        class="mt-2 grid grid-cols-[minmax(0,2fr)_minmax(0,3fr)_auto] items-start gap-2"
      >
        <UInput
          v-model="row.key"
          :aria-label="$t('consoleMetadata.numberedKey', { n: index + 1 })"
          :placeholder="$t('consoleMetadata.key')"
          autocomplete="off"
        />
        <UTextarea
          v-model="row.value"
          :aria-label="$t('consoleMetadata.numberedValue', { n: index + 1 })"
          :placeholder="$t('consoleMetadata.value')"
          :rows="1"
          :maxrows="6"
          autoresize
        />
        <QuietButton
          icon="i-lucide-trash-2"
          :aria-label="$t('consoleMetadata.remove', { n: index + 1 })"
          @click="remove(index)"
        />
      </li>
    </ul>
    <p role="status" :data-slot="problem && 'error'" class="mt-2 text-sm text-error [overflow-wrap:anywhere]">
      {{
        problem
          ? $t(`consoleMetadata.problems.${problem.name}`, { key: problem.key ?? '', max: number(problem.max ?? 0) })
          : ''
      }}
    </p>
    <SecondaryButton size="sm" icon="i-lucide-plus" class="mt-1" :disabled="rows.length >= LIMITS.entries" @click="add">
      {{ $t('consoleMetadata.add') }}
    </SecondaryButton>
  </fieldset>
</template>
