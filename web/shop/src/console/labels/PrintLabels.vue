<script setup lang="ts">
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import type { Label } from './labels'
import { useLabelFiles } from './useLabels'

/** Downloads a label, and its customs documents. */
const props = defineProps<{ label: Label }>()
const { files, save, saving, failure } = useLabelFiles(() => [props.label])
</script>

<template>
  <SecondaryButton
    v-for="file in files"
    :key="file.name"
    size="sm"
    :loading="saving"
    icon="i-lucide-printer"
    @click="save(file)"
  >
    {{ $t(`consoleLabels.print.${file.name}`) }}
  </SecondaryButton>
  <p v-if="failure" role="alert" class="order-last w-full text-sm text-error">{{ failure }}</p>
</template>
