<script setup lang="ts">
import type { CombinedError } from '@urql/core'
import PlainButton from './PlainButton.vue'
import { useFaultText } from './useErrorText'

/** A loading error, with its cause and a retry button. */
defineProps<{ fault: CombinedError }>()
defineEmits<{ retry: [] }>()
const textOf = useFaultText()
</script>

<template>
  <div role="alert" class="max-w-prose border-l-2 border-error py-2 pl-5">
    <p class="font-semibold text-highlighted">{{ $t('ui.fault.title') }}</p>
    <p class="mt-1 text-muted">{{ textOf(fault) }}</p>
    <PlainButton class="mt-4" variant="outline" icon="i-lucide-rotate-cw" @click="$emit('retry')">
      {{ $t('ui.retry') }}
    </PlainButton>
  </div>
</template>
