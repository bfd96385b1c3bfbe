<script setup lang="ts">
import { RouterLink } from 'vue-router'
import type { RouteLocationRaw } from 'vue-router'
import { useMayOpen } from './useMayOpen'

/** A link into another area of the console, or plain text if the user's role does not include that page. */
defineProps<{ to: RouteLocationRaw }>()
const mayOpen = useMayOpen()
</script>

<template>
  <RouterLink v-if="mayOpen(to)" :to="to"><slot /></RouterLink>
  <span v-else class="text-default! no-underline!"><slot /></span>
</template>
