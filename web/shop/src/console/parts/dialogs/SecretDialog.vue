<script setup lang="ts">
import { useClipboard } from '@vueuse/core'
import SecondaryButton from '../buttons/SecondaryButton.vue'

/**
 * Shows a secret that cannot be read again, so only the button closes it. `secret` is null in the response to a repeated
 * request, because the server does not store it; `lost` then says how to get a new one.
 */
defineProps<{ title: string; text: string; secret: string | null; lost: string }>()
const emit = defineEmits<{ close: [] }>()
const { copy, copied } = useClipboard({ legacy: true })
</script>

<template>
  <UModal
    open
    :title="title"
    :description="secret ? text : lost"
    :dismissible="false"
    :close="false"
    :ui="{ description: 'mt-2 text-toned', content: 'max-w-xl' }"
  >
    <template #body>
      <div class="space-y-5">
        <template v-if="secret">
          <div class="flex flex-wrap items-center gap-3 rounded-md bg-muted p-4">
            <code class="min-w-0 flex-1 basis-64 text-sm break-all text-highlighted select-all">{{ secret }}</code>
            <SecondaryButton size="sm" :icon="copied ? 'i-lucide-check' : 'i-lucide-copy'" @click="copy(secret)">
              {{ copied ? $t('console.copied') : $t('console.copySecret') }}
            </SecondaryButton>
          </div>
          <slot :secret="secret" />
        </template>
        <div class="flex justify-end">
          <UButton @click="emit('close')">{{ $t('console.done') }}</UButton>
        </div>
      </div>
    </template>
  </UModal>
</template>
