<script setup lang="ts">
/** The two ways on after someone else has saved first. */
defineEmits<{ keep: []; load: [] }>()
</script>

<template>
  <div class="flex flex-wrap gap-2">
    <UButton size="sm" @click="$emit('keep')">{{ $t('consolePages.keepMine') }}</UButton>
    <UButton size="sm" color="neutral" variant="outline" @click="$emit('load')">
      {{ $t('consolePages.loadTheirs') }}
    </UButton>
  </div>
</template>
