<script setup lang="ts">
import { useTurn } from './turns'

/** An off-screen part of a page that renders later; see `useTurn`. */
const isDue = useTurn()
</script>

<template>
  <slot v-if="isDue" />
</template>
