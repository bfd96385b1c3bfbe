<script setup lang="ts">
import type { CombinedError } from '@urql/core'
import type { UserError } from '@/graphql/errors'
import ActionErrors from '@/ui/ActionErrors.vue'

/** The form of a dialog, with its errors and buttons. */
defineProps<{
  confirm: string
  destructive?: boolean
  disabled?: boolean
  pending: boolean
  errors: readonly UserError[]
  fault?: CombinedError
}>()
const emit = defineEmits<{ confirm: []; cancel: [] }>()
</script>

<template>
  <form class="space-y-5" @submit.prevent="emit('confirm')">
    <slot />
    <ActionErrors domain="console" :errors="errors" :fault="fault" />
    <div class="flex justify-end gap-2">
      <UButton color="neutral" variant="ghost" @click="emit('cancel')">{{ $t('console.cancel') }}</UButton>
      <UButton type="submit" :color="destructive ? 'error' : 'primary'" :loading="pending" :disabled="disabled">
        {{ confirm }}
      </UButton>
    </div>
  </form>
</template>
