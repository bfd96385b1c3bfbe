<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { DeleteDraftOrderMutation } from './documents'

const props = defineProps<{ id: string }>()
const emit = defineEmits<{ deleted: [] }>()
const action = useAction(DeleteDraftOrderMutation)
const isOpen = ref(false)

async function confirm() {
  if (await action.run({ id: props.id })) emit('deleted')
}
</script>

<template>
  <UButton color="error" variant="ghost" size="lg" @click="isOpen = true">
    {{ $t('consoleDrafts.delete.action') }}
  </UButton>
  <FormDialog
    v-if="isOpen"
    :title="$t('consoleDrafts.delete.title')"
    :text="$t('consoleDrafts.delete.text')"
    :confirm="$t('consoleDrafts.delete.action')"
    destructive
    :action="action"
    :submit="confirm"
    @close="isOpen = false"
  />
</template>
