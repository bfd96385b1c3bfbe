<script setup lang="ts">
import { computed, reactive } from 'vue'
import { useI18n } from 'vue-i18n'
import SelectField from '@/ui/SelectField.vue'
import type { Import } from './documents'

/** Maps the file's headings to standard headings. It is open when the file cannot be read without that. */
const props = defineProps<{ job: Import }>()
const emit = defineEmits<{ change: [headingMap: Import['headingMap']] }>()
const { t } = useI18n()

const AUTOMATIC = '*'
const IGNORED = ''
const targets = reactive(new Map(props.job.headingMap.map(({ from, to }) => [from, to])))

const unrecognised = computed(() => props.job.failure?.unknownHeadings ?? props.job.summary?.unusedColumns ?? [])
const headings = computed(() => {
  const all = props.job.failure?.headings ?? props.job.summary?.headings ?? []
  return [...new Set([...unrecognised.value, ...all])].filter(Boolean)
})

function optionsFor(heading: string) {
  const automatic = unrecognised.value.includes(heading)
    ? t('consoleImports.mapping.unused')
    : t('consoleImports.mapping.recognised')
  return [
    { value: AUTOMATIC, text: automatic },
    { value: IGNORED, text: t('consoleImports.mapping.ignore') },
    ...props.job.standardHeadings.map((standard) => ({ value: standard, text: standard, lang: 'en' })),
  ]
}

function apply() {
  const pairs = [...targets].map(([from, to]) => ({ from, to }))
  emit(
    'change',
    pairs.filter(({ to }) => to !== AUTOMATIC),
  )
}
</script>

<template>
  <details v-if="headings.length > 0" :open="job.failure !== null">
    <summary class="w-fit cursor-pointer py-1 text-sm font-medium text-highlighted">
      {{ $t('consoleImports.mapping.title') }}
    </summary>
    <form class="mt-3 space-y-4" @submit.prevent="apply">
      <p class="max-w-prose text-sm text-muted">{{ $t('consoleImports.mapping.text') }}</p>
      <div class="grid items-end gap-3 [overflow-wrap:anywhere] sm:grid-cols-2 lg:grid-cols-4">
        <SelectField
          v-for="heading in headings"
          :key="heading"
          :model-value="targets.get(heading) ?? AUTOMATIC"
          :label="heading"
          :options="optionsFor(heading)"
          @update:model-value="targets.set(heading, $event)"
        />
      </div>
      <UButton type="submit" :color="job.failure ? 'primary' : 'neutral'" :variant="job.failure ? 'solid' : 'outline'">
        {{ $t('consoleImports.mapping.apply') }}
      </UButton>
    </form>
  </details>
</template>
