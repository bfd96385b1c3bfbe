<script setup lang="ts">
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { DeleteRedirectMutation } from './documents'

const props = defineProps<{ redirect: { id: string; from: string } }>()
const emit = defineEmits<{ close: [] }>()
const { run, pending, userErrors, fault } = useAction(DeleteRedirectMutation)

async function remove() {
  if (await run({ id: props.redirect.id })) emit('close')
}
</script>

<template>
  <FormDialog
    open
    :title="$t('consoleRedirects.delete')"
    :text="$t('consoleRedirects.deleteText', { path: redirect.from })"
    :confirm="$t('consoleRedirects.delete')"
    destructive
    :pending="pending"
    :errors="userErrors"
    :fault="fault"
    class="wrap-anywhere"
    @update:open="emit('close')"
    @confirm="remove"
  />
</template>
