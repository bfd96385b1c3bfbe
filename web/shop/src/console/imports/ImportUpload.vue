<script setup lang="ts">
import { computed, ref } from 'vue'
import { useFormat } from '@/ui/useFormat'
import { useUpload } from './useUpload'

/** Uploads a chosen or dropped file. `forMove` takes several, and keeps the edits made in this shop. */
const props = defineProps<{ forMove?: boolean }>()
const emit = defineEmits<{ uploaded: [id: string] }>()
const { percent } = useFormat()
const { upload, progress, failures } = useUpload({ keepEdits: props.forMove })
const isDropping = ref(false)
const isBusy = computed(() => progress.value !== null)
defineExpose({ isBusy })

function take(files: FileList | null | undefined) {
  isDropping.value = false
  if (files && !isBusy.value)
    void upload([...files].slice(0, props.forMove ? undefined : 1), (id) => emit('uploaded', id))
}

function choose(input: HTMLInputElement) {
  take(input.files)
  // Otherwise choosing the same file again would not be a change.
  input.value = ''
}
</script>

<template>
  <div class="space-y-4">
    <label
      class="grid cursor-pointer justify-items-center gap-2 rounded-md border border-dashed px-6 py-10 text-center has-focus-visible:outline-2 has-focus-visible:outline-primary"
      :class="isDropping ? 'border-primary bg-primary/10' : 'border-accented hover:bg-muted'"
      @dragover.prevent="isDropping = true"
      @dragleave="isDropping = false"
      @drop.prevent="take($event.dataTransfer?.files)"
    >
      <UIcon v-if="progress === null" name="i-lucide-file-spreadsheet" class="size-7 text-muted" />
      <UIcon v-else name="i-lucide-loader-circle" class="size-7 animate-spin text-muted" />
      <span class="font-medium text-highlighted">
        {{
          progress === null
            ? $t(forMove ? 'consoleMove.choose' : 'consoleImports.upload.choose')
            : $t('consoleImports.upload.progress', { share: percent(progress) })
        }}
      </span>
      <span class="text-sm text-muted">{{ $t('consoleImports.upload.help') }}</span>
      <input
        type="file"
        class="sr-only"
        accept=".csv,.tsv,.txt,.xlsx,.zip"
        :multiple="forMove"
        :disabled="isBusy"
        @change="choose($event.target as HTMLInputElement)"
      />
    </label>
    <p v-for="{ fileName, reason } in failures" :key="fileName" role="alert" class="text-sm wrap-anywhere text-error">
      {{ fileName }}: {{ reason }}
    </p>
  </div>
</template>
