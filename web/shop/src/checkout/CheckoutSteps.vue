<script setup lang="ts">
import { RouterLink } from 'vue-router'
import { STEPS } from './steps'
import type { Step } from './steps'

/** The checkout's steps, with links to those that are unlocked. */
defineProps<{ step: Step; open: readonly Step[] }>()
</script>

<template>
  <nav :aria-label="$t('checkout.steps')">
    <ol class="flex items-center gap-3 text-sm">
      <li v-for="(name, index) in STEPS" :key="name" class="flex items-center gap-3">
        <UIcon v-if="index > 0" name="i-lucide-chevron-right" class="size-4 text-dimmed" />
        <span v-if="name === step" aria-current="step" class="py-1.5 font-semibold text-highlighted">
          {{ $t(`checkout.${name}.name`) }}
        </span>
        <RouterLink
          v-else-if="open.includes(name)"
          :to="{ name: 'checkout', params: { step: name } }"
          class="py-1.5 text-primary underline-offset-4 hover:underline"
        >
          {{ $t(`checkout.${name}.name`) }}
        </RouterLink>
        <span v-else class="py-1.5 text-muted">{{ $t(`checkout.${name}.name`) }}</span>
      </li>
    </ol>
  </nav>
</template>
