<script setup lang="ts">
import { nextTick, onMounted, useTemplateRef, watch } from 'vue'
import type { ComponentPublicInstance } from 'vue'
import { fieldErrors } from '@/graphql/errors'
import type { UserError } from '@/graphql/errors'
import { useErrorText } from './useErrorText'

/**
 * A form that shows errors at their fields: its own on submit, and the server's. Typing in a field clears its error.
 * Focus changes do not, because the button would move from under the pointer.
 */
const props = defineProps<{
  state: Record<string, string>
  /** The domain whose `<domain>.errors` translate the server's errors. */
  domain: string
  errors?: readonly UserError[]
  rules?: () => { name: string; message: string }[]
}>()
defineEmits<{ submit: [] }>()

type FormInstance = ComponentPublicInstance & {
  setErrors: (errors: { name: string; message: string }[]) => void
  clear: (name: string) => void
}

const form = useTemplateRef<FormInstance>('form')
const textOf = useErrorText(props.domain)

watch(
  () => ({ ...props.state }),
  (now, before) => {
    for (const name of Object.keys(now)) if (now[name] !== before[name]) form.value?.clear(name)
  },
)

async function showServerErrors() {
  const atFields = fieldErrors(props.errors ?? [], textOf)
  if (atFields.length === 0) return
  await nextTick()
  form.value?.setErrors(atFields)
  await focusFirstError()
}

onMounted(showServerErrors)
watch(() => props.errors, showServerErrors)

async function focusFirstError() {
  // The fields are locked until the submission is over.
  await nextTick()
  const element: unknown = form.value?.$el
  if (!(element instanceof HTMLElement)) return
  const invalid = '[aria-invalid="true"]'
  element.querySelector<HTMLElement>(`${invalid}:not(fieldset), ${invalid} [role="radio"]`)?.focus()
}
</script>

<template>
  <UForm
    ref="form"
    :state="state"
    :validate="() => rules?.() ?? []"
    :validate-on="[]"
    :loading-auto="false"
    novalidate
    class="space-y-5"
    @submit="$emit('submit')"
    @error="focusFirstError"
  >
    <slot />
  </UForm>
</template>
