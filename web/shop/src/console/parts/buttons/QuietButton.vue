<script setup lang="ts">
import type { ButtonProps } from '@nuxt/ui'

/** A button without a border, for cancelling and for minor actions. Its attributes are those of `UButton`. */
defineProps</* @vue-ignore */ ButtonProps>()
</script>

<template>
  <UButton color="neutral" variant="ghost">
    <template v-if="$slots.default" #default><slot /></template>
  </UButton>
</template>
