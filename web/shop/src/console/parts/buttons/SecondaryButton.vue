<script setup lang="ts">
import type { ButtonProps } from '@nuxt/ui'

/** The button for any action but the main one. Its attributes are those of `UButton`. */
defineProps</* @vue-ignore */ ButtonProps>()
</script>

<template>
  <UButton color="neutral" variant="outline">
    <template v-if="$slots.default" #default><slot /></template>
  </UButton>
</template>
