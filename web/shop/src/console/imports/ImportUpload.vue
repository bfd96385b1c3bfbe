<script setup lang="ts">
import { ref } from 'vue'
import ActionErrors from '@/ui/ActionErrors.vue'
import { useFormat } from '@/ui/useFormat'
import { useUpload } from './useUpload'

/** Takes a chosen or dropped file and uploads it. */
const emit = defineEmits<{ uploaded: [id: string] }>()
const { percent } = useFormat()
const { upload, progress, hasFailed, errors, fault } = useUpload()
const isDropping = ref(false)

async function take(file: File | undefined) {
  isDropping.value = false
  if (!file || progress.value !== null) return
  const id = await upload(file)
  if (id) emit('uploaded', id)
}

function choose(input: HTMLInputElement) {
  void take(input.files?.[0])
  // Otherwise choosing the same file again would not be a change.
  input.value = ''
}
</script>

<template>
  <div class="space-y-4">
    <label
      class="grid cursor-pointer justify-items-center gap-2 rounded-md border border-dashed px-6 py-14 text-center has-focus-visible:outline-2 has-focus-visible:outline-primary"
      :class="isDropping ? 'border-primary bg-primary/10' : 'border-accented hover:bg-muted'"
      @dragover.prevent="isDropping = true"
      @dragleave="isDropping = false"
      @drop.prevent="take($event.dataTransfer?.files[0])"
    >
      <UIcon v-if="progress === null" name="i-lucide-file-spreadsheet" class="size-7 text-muted" />
      <UIcon v-else name="i-lucide-loader-circle" class="size-7 animate-spin text-muted" />
      <span class="font-medium text-highlighted">
        {{ progress === null ? $t('consoleImports.upload.choose') : $t('consoleImports.upload.progress', { share: percent(progress) }) }}
      </span>
      <span class="text-sm text-muted">{{ $t('consoleImports.upload.help') }}</span>
      <input
        type="file"
        class="sr-only"
        accept=".csv,.tsv,.txt,.xlsx"
        :disabled="progress !== null"
        @change="choose($event.target as HTMLInputElement)"
      />
    </label>
    <ActionErrors :errors="errors" :fault="fault" domain="consoleImports" />
    <p v-if="hasFailed" role="alert" class="text-sm text-error">{{ $t('consoleImports.upload.failed') }}</p>
  </div>
</template>
