<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { VoidLabelMutation } from './documents'

const props = defineProps<{ id: string }>()
const emit = defineEmits<{ tried: [] }>()
const { run, pending, userErrors, fault } = useAction(VoidLabelMutation)
const isAsking = ref(false)

async function confirm() {
  if (await run({ id: props.id })) isAsking.value = false
  emit('tried')
}
</script>

<template>
  <UButton color="neutral" variant="outline" size="sm" @click="isAsking = true">
    {{ $t('consoleLabels.void.action') }}
  </UButton>
  <FormDialog
    v-model:open="isAsking"
    :title="$t('consoleLabels.void.title')"
    :text="$t('consoleLabels.void.text')"
    :confirm="$t('consoleLabels.void.action')"
    destructive
    v-bind="{ pending, errors: userErrors, fault }"
    @confirm="confirm"
  />
</template>
