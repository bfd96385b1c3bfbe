<script setup lang="ts">
import { RouterLink } from 'vue-router'

/** Explains to the demo admin how to keep access to the console. */
defineProps<{ needsOwnAdmin: boolean }>()
</script>

<template>
  <p class="border-l-2 border-warning py-1 pl-4 text-sm text-toned">
    {{ $t('consoleSetup.ownAdmin.text') }}
    <RouterLink
      v-if="needsOwnAdmin"
      :to="{ name: 'setup' }"
      class="font-medium text-primary underline underline-offset-4"
    >
      {{ $t('consoleSetup.ownAdmin.create') }}
    </RouterLink>
    <template v-else>{{ $t('consoleSetup.ownAdmin.logIn') }}</template>
  </p>
</template>
