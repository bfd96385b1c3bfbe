<script setup lang="ts">
import type { CombinedError } from '@urql/core'
import type { UserError } from '@/graphql/errors'
import ActionErrors from '@/ui/ActionErrors.vue'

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
  <UModal v-model:open="open" :title="title" :description="text" :ui="{ description: 'mt-2 text-toned', content: wide ? 'max-w-2xl' : 'max-w-md' }">
    <template #title><slot name="title">{{ title }}</slot></template>
    <template #body>
      <form class="space-y-5" @submit.prevent="emit('confirm')">
        <slot />
        <ActionErrors domain="console" :errors="errors" :fault="fault" />
        <div class="flex justify-end gap-2">
          <UButton color="neutral" variant="ghost" @click="open = false">{{ $t('console.cancel') }}</UButton>
          <UButton type="submit" :color="destructive ? 'error' : 'primary'" :loading="pending" :disabled="disabled">
            {{ confirm }}
          </UButton>
        </div>
      </form>
    </template>
  </UModal>
</template>
