<script setup lang="ts">
import { IMAGE_TYPES } from './useUploads'

/** A tile that opens the file chooser. */
defineProps<{ multiple?: boolean }>()
const emit = defineEmits<{ choose: [files: File[]] }>()

function choose(event: Event) {
  const input = event.target as HTMLInputElement
  emit('choose', [...(input.files ?? [])])
  // Lets the same file be chosen again after a failed upload.
  input.value = ''
}
</script>

<template>
  <label
    class="relative grid aspect-square cursor-pointer content-center justify-items-center gap-1 rounded bg-muted px-1 text-center text-xs text-toned hover:bg-elevated has-focus-visible:outline-2 has-focus-visible:outline-primary"
  >
    <UIcon name="i-lucide-image-plus" class="size-5" />
    {{ $t('consoleProducts.images.add') }}
    <input type="file" class="sr-only" :accept="IMAGE_TYPES" :multiple="multiple" @change="choose" />
  </label>
</template>
