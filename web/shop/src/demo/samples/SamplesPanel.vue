<script setup lang="ts">
import { watch } from 'vue'
import type { Admin } from '../experiments'
import { useSamples } from './useSamples'

/** Adds and removes sample discounts, tax rates and shipping methods, and lists what to try with them. */
const props = defineProps<{ admin: Admin; busy: boolean }>()
const emit = defineEmits<{ running: [isRunning: boolean] }>()

const ACTIONS = ['add', 'fill', 'remove'] as const
const TIPS = ['sale', 'codes', 'limited', 'methods', 'tax', 'noShipping', 'console'] as const

const { run, running, finished, fault } = useSamples(() => props.admin)
watch(running, (action) => emit('running', action !== null))
</script>

<template>
  <section class="grid gap-x-16 gap-y-6 border-t border-default py-10 md:grid-cols-12">
    <div class="md:col-span-5">
      <h2 class="text-heading font-semibold text-highlighted">{{ $t('demo.samples.title') }}</h2>
      <p class="mt-2 max-w-[42ch] text-muted">{{ $t('demo.samples.text') }}</p>
      <div class="mt-5 flex flex-wrap gap-3">
        <UButton
          v-for="action in ACTIONS"
          :key="action"
          size="lg"
          color="neutral"
          variant="outline"
          :loading="running === action"
          :disabled="busy"
          @click="run(action)"
        >
          {{ $t(`demo.samples.${action}`) }}
        </UButton>
      </div>
      <p aria-live="polite" class="mt-3 min-h-5 text-sm font-medium text-highlighted">
        {{ finished ? $t(`demo.samples.done.${finished}`) : '' }}
      </p>
      <p v-if="fault" role="alert" class="border-l-2 border-error py-1 pl-4 text-sm text-error">
        {{ $t('demo.samples.fault', { reason: fault }) }}
      </p>
    </div>
    <div class="md:col-span-7">
      <h3 class="text-sm font-semibold text-highlighted">{{ $t('demo.samples.try') }}</h3>
      <ul class="mt-2 max-w-prose list-disc space-y-1.5 pl-5 text-sm text-muted">
        <li v-for="tip in TIPS" :key="tip">{{ $t(`demo.samples.tips.${tip}`) }}</li>
      </ul>
    </div>
  </section>
</template>
