<script setup lang="ts">
import { RouterLink } from 'vue-router'
import CopyId from '../parts/CopyId.vue'

/** A correlation id, to copy or to follow to its order. */
defineProps<{ id: string }>()
</script>

<template>
  <CopyId :id="id" :label="$t('consoleOrders.correlation')" />
  <RouterLink :to="{ name: 'console-find', query: { q: id } }" class="ml-2 text-primary hover:underline">
    {{ $t('consoleMessages.deadLetter.toOrder') }}
  </RouterLink>
</template>
