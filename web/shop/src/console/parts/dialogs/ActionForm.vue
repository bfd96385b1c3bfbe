<script setup lang="ts">
import { useToast } from '@nuxt/ui/composables/useToast'
import { computed, toValue } from 'vue'
import ActionErrors from '@/ui/ActionErrors.vue'
import FieldForm from '@/ui/FieldForm.vue'
import QuietButton from '../buttons/QuietButton.vue'
import type { FormProps } from './form'

/** The form of a `FormDialog`, with its errors and buttons. It stands alone only in a dialog that offers several forms. */
const props = defineProps<FormProps>()
const emit = defineEmits<{ close: [] }>()
const toast = useToast()
const pending = computed(() => toValue(props.action?.pending) ?? false)
props.action?.reset?.()

const notify = (listeners: FormProps['onDone'] = []) => [listeners].flat().forEach((listener) => listener())

async function run(event?: Event) {
  event?.preventDefault()
  // Read first, because the action may change the data that this text depends on.
  const title = props.success
  const result = await props.submit?.()
  notify(props.onTried)
  if (!result) return
  if (title) toast.add({ title, icon: 'i-lucide-check' })
  notify(props.onDone)
  emit('close')
}
</script>

<template>
  <component :is="fields ? FieldForm : submit ? 'form' : 'div'" v-bind="fields" class="space-y-5" @submit="run">
    <slot />
    <slot name="errors">
      <ActionErrors
        domain="console"
        :errors="errors ?? toValue(action?.userErrors) ?? []"
        :fault="toValue(action?.fault)"
      />
    </slot>
    <div class="flex flex-wrap justify-end gap-2">
      <slot name="aside" />
      <slot name="buttons">
        <QuietButton :disabled="uninterruptible && pending" @click="emit('close')">
          {{ $t('console.cancel') }}
        </QuietButton>
        <UButton type="submit" :color="destructive ? 'error' : 'primary'" :loading="pending" :disabled="disabled">
          {{ confirm }}
        </UButton>
      </slot>
    </div>
  </component>
</template>
