<script setup lang="ts">
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'

/** The two ways on after someone else has saved first. */
defineEmits<{ keep: []; load: [] }>()
</script>

<template>
  <div class="flex flex-wrap gap-2">
    <UButton size="sm" @click="$emit('keep')">{{ $t('consolePages.keepMine') }}</UButton>
    <SecondaryButton size="sm" @click="$emit('load')">
      {{ $t('consolePages.loadTheirs') }}
    </SecondaryButton>
  </div>
</template>
