<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import SelectField from '@/ui/SelectField.vue'

/** Selects one queue or all, and shows each one's number of dead letters. */
const props = defineProps<{ queues: readonly { name: string; deadLetters: number }[] }>()
const queue = defineModel<string>({ required: true })

const { t } = useI18n()
const options = computed(() => {
  const shown = props.queues.filter(({ name, deadLetters }) => deadLetters > 0 || name === queue.value)
  const total = shown.reduce((sum, { deadLetters }) => sum + deadLetters, 0)
  const named = (name: string, count: number) => t('consoleMessages.queueWithCount', { queue: name, count })
  return [
    { value: '', text: named(t('consoleMessages.everyQueue'), total) },
    ...shown.map(({ name, deadLetters }) => ({ value: name, text: named(name, deadLetters) })),
  ]
})
</script>

<template>
  <SelectField v-model="queue" label-hidden :label="$t('consoleMessages.queue')" :options="options" />
</template>
