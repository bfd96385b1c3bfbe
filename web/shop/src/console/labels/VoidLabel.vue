<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { VoidLabelMutation } from './documents'

defineProps<{ id: string }>()
const emit = defineEmits<{ tried: [] }>()
const action = useAction(VoidLabelMutation)
const isAsking = ref(false)
</script>

<template>
  <SecondaryButton size="sm" @click="isAsking = true">
    {{ $t('consoleLabels.void.action') }}
  </SecondaryButton>
  <FormDialog
    v-if="isAsking"
    :title="$t('consoleLabels.void.title')"
    :text="$t('consoleLabels.void.text')"
    :confirm="$t('consoleLabels.void.action')"
    destructive
    :action="action"
    :submit="() => action.run({ id }).finally(() => emit('tried'))"
    @close="isAsking = false"
  />
</template>
