<script setup lang="ts">
import { computed, toValue } from 'vue'
import ActionForm from './ActionForm.vue'
import type { FormProps } from './form'

interface Props extends FormProps {
  title: string
  /** What the action will do. */
  text: string
  width?: 'md' | 'lg' | 'xl' | '2xl' | '3xl'
  /** Escape and a click outside do not close the dialog. */
  persistent?: boolean
  /** A new step replaces the form, and the dialog stays. */
  step?: string
}

/**
 * A form or confirmation, open while it is mounted. The default slot holds its fields. The slots `title`, `errors` and
 * `buttons` replace those parts, and `aside` adds a button.
 *
 * It reports `tried` after every attempt, because a failure may be only a lost response, and then `done` and `close`
 * after a success. A component with this dialog as its root passes these events on without declaring them.
 */
const { title, text, width = 'md', persistent, step, ...form } = defineProps<Props>()
const emit = defineEmits<{ close: [] }>()

const WIDTHS = { md: 'max-w-md', lg: 'max-w-lg', xl: 'max-w-xl', '2xl': 'max-w-2xl', '3xl': 'max-w-3xl' }
const isLocked = computed(() => form.uninterruptible && toValue(form.action?.pending))
</script>

<template>
  <UModal
    open
    :title="title"
    :description="text"
    :dismissible="!persistent && !isLocked"
    :close="!isLocked"
    :ui="{ header: 'shrink-0', description: 'mt-2 text-toned', content: WIDTHS[width] }"
    @update:open="emit('close')"
  >
    <template #title>
      <slot name="title">{{ title }}</slot>
    </template>
    <template #body>
      <ActionForm :key="step" v-bind="form" @close="emit('close')">
        <slot />
        <template #errors><slot name="errors" /></template>
        <template #aside><slot name="aside" /></template>
        <template #buttons><slot name="buttons" /></template>
      </ActionForm>
    </template>
  </UModal>
</template>
