<script setup lang="ts">
import type { CombinedError } from '@urql/core'
import type { UserError } from '@/graphql/errors'
import ActionForm from './ActionForm.vue'

/** Confirms an action, describes its effect, and shows its errors. */
defineProps<{
  title: string
  text: string
  confirm: string
  /** Styles the action as destructive. */
  destructive?: boolean
  disabled?: boolean
  wide?: boolean
  pending: boolean
  errors: readonly UserError[]
  fault?: CombinedError
}>()
const emit = defineEmits<{ confirm: [] }>()
const open = defineModel<boolean>('open', { required: true })
</script>

<template>
  <UModal
    v-model:open="open"
    :title="title"
    :description="text"
    :ui="{ header: 'shrink-0', description: 'mt-2 text-toned', content: wide ? 'max-w-2xl' : 'max-w-md' }"
  >
    <template #title>
      <slot name="title">{{ title }}</slot>
    </template>
    <template #body>
      <ActionForm
        v-bind="{ confirm, destructive, disabled, pending, errors, fault }"
        @confirm="emit('confirm')"
        @cancel="open = false"
      >
        <slot />
      </ActionForm>
    </template>
  </UModal>
</template>
