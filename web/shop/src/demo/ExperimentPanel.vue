<script setup lang="ts">
import { ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import { useFormat } from '@/ui/useFormat'
import type { Money } from '@/ui/useFormat'
import { ExperimentFailure } from './actors'
import { run } from './experiments'
import type { Admin, ExperimentName, Note } from './experiments'

/** One experiment, with a live log of how the shop reacts. */
const props = defineProps<{ name: ExperimentName; admin: Admin; busy: boolean }>()
const emit = defineEmits<{ running: [isRunning: boolean] }>()

const { t, te } = useI18n()
const { seconds, money } = useFormat()
const notes = ref<(Note & { atMs: number })[]>([])
const isRunning = ref(false)
const fault = ref('')

async function start() {
  const begin = performance.now()
  notes.value = []
  fault.value = ''
  isRunning.value = true
  emit('running', true)
  try {
    await run[props.name]((note) => notes.value.push({ ...note, atMs: performance.now() - begin }), props.admin)
  } catch (error) {
    if (!(error instanceof ExperimentFailure)) throw error
    fault.value = t(`demo.failure.${error.key}`, { code: error.code })
  } finally {
    isRunning.value = false
    emit('running', false)
  }
}

function wordsOf(name: string, value: string | number | Money): string | number {
  if (typeof value === 'object') return money(value)
  return name === 'status' ? t(`orders.status.${value}`) : value
}

function textOf(note: Note): string {
  if (note.kind === 'note') {
    const values = Object.entries(note.values ?? {}).map(([name, value]) => [name, wordsOf(name, value)])
    return t(`demo.note.${note.key}`, Object.fromEntries(values))
  }
  const text = te(`orders.event.${note.event}`) ? t(`orders.event.${note.event}`) : note.event
  return note.who ? t('demo.who', { n: note.who, text }) : text
}

const isResult = (note: Note) => note.kind === 'note' && note.isResult === true
</script>

<template>
  <section class="grid gap-x-16 gap-y-6 border-t border-default py-10 md:grid-cols-12">
    <div class="md:col-span-5">
      <h2 class="text-heading font-semibold text-highlighted">{{ $t(`demo.${name}.title`) }}</h2>
      <p class="mt-2 max-w-[42ch] text-muted">{{ $t(`demo.${name}.text`) }}</p>
      <UButton
        class="mt-5"
        size="lg"
        color="neutral"
        variant="outline"
        :loading="isRunning"
        :disabled="busy"
        @click="start"
      >
        {{ notes.length > 0 ? $t('demo.again') : $t(`demo.${name}.start`) }}
      </UButton>
    </div>
    <div class="md:col-span-7">
      <div v-if="notes.length > 0" role="log" :aria-label="$t(`demo.${name}.title`)">
        <ol class="space-y-1.5 text-sm">
          <li
            v-for="(note, index) in notes"
            :key="index"
            class="grid grid-cols-[3.5rem_1fr] gap-x-3 sm:grid-cols-[3.5rem_6.5rem_1fr]"
          >
            <span class="figures text-right text-muted">{{ seconds(note.atMs) }}</span>
            <span class="text-muted max-sm:hidden">
              {{ note.kind === 'event' ? $t(`orders.service.${note.service}`) : '' }}
            </span>
            <span
              :class="
                isResult(note) ? 'font-semibold text-highlighted' : note.kind === 'note' ? 'text-highlighted' : ''
              "
            >
              {{ textOf(note) }}
              <RouterLink
                v-if="note.kind === 'note' && note.to"
                :to="note.to"
                class="font-medium text-primary underline underline-offset-4"
              >
                {{ $t('demo.inConsole') }}
              </RouterLink>
            </span>
          </li>
        </ol>
      </div>
      <p v-else-if="!isRunning && !fault" class="max-w-prose text-sm text-muted">{{ $t(`demo.${name}.expect`) }}</p>
      <p v-if="fault" role="alert" class="mt-3 border-l-2 border-error py-1 pl-4 text-sm text-error">
        {{ $t('demo.fault', { reason: fault }) }}
      </p>
    </div>
  </section>
</template>
