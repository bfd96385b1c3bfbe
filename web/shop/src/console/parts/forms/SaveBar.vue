<script setup lang="ts">
import QuietButton from '../buttons/QuietButton.vue'

/** The buttons that submit or reset a form, and its number of unsaved changes. */
defineProps<{ changeCount: number; pending: boolean; unsavedText?: string }>()
defineEmits<{ discard: [] }>()
</script>

<template>
  <div class="flex flex-wrap items-center gap-x-3 gap-y-2">
    <UButton type="submit" :loading="pending" :disabled="changeCount === 0">{{ $t('console.save') }}</UButton>
    <QuietButton v-if="changeCount > 0" :disabled="pending" @click="$emit('discard')">
      {{ $t('consoleProducts.discard') }}
    </QuietButton>
    <p class="text-sm text-muted" role="status">
      {{
        changeCount > 0 ? (unsavedText ?? $t('consoleProducts.unsaved', changeCount)) : $t('consoleProducts.allSaved')
      }}
    </p>
  </div>
</template>
