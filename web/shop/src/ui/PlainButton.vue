<script setup lang="ts">
import { RouterLink } from 'vue-router'
import type { RouteLocationRaw } from 'vue-router'

/** Replaces Nuxt UI's UButton on the pages of a first visit, where its theming code would take a sixth of the JavaScript budget. */
withDefaults(
  defineProps<{
    to?: RouteLocationRaw
    variant?: keyof typeof VARIANTS
    size?: keyof typeof SIZES
    icon?: string
    trailingIcon?: string
    loading?: boolean
    disabled?: boolean
  }>(),
  { variant: 'solid', size: 'md' },
)

const VARIANTS = {
  solid: 'bg-primary text-inverted not-disabled:hover:bg-primary/85',
  outline: 'bg-default text-default ring ring-accented ring-inset not-disabled:hover:bg-elevated',
  soft: 'bg-elevated text-default not-disabled:hover:bg-accented/75',
  ghost: 'text-default not-disabled:hover:bg-elevated',
}

/** The classes of every button, and those of one with a text. */
const SIZES = {
  sm: ['p-1.5 text-xs', 'px-2.5'],
  md: ['p-1.5 text-sm', 'px-2.5'],
  lg: ['p-2 text-sm', 'px-3'],
  xl: ['p-2.5 text-base', 'px-5'],
}
</script>

<template>
  <component
    :is="to ? RouterLink : 'button'"
    v-bind="to ? { to, 'aria-current': undefined } : { type: 'button', disabled: disabled || loading }"
    class="inline-flex cursor-pointer items-center justify-center gap-1.5 rounded-md font-medium transition-colors disabled:cursor-not-allowed disabled:opacity-75 [&>svg]:size-[calc(1em*10/7)] [&>svg]:shrink-0"
    :class="[VARIANTS[variant], SIZES[size][0], $slots.default && SIZES[size][1]]"
  >
    <UIcon v-if="loading" name="i-lucide-loader-circle" class="animate-spin" />
    <UIcon v-else-if="icon" :name="icon" />
    <slot />
    <UIcon v-if="trailingIcon" :name="trailingIcon" />
  </component>
</template>
