<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { MarkOrderAsTestMutation } from '../payments/documents'

/** Marks a trial order as a test. */
defineProps<{ orderId: string }>()

const action = useAction(MarkOrderAsTestMutation)
const isTrial = ref(false)
</script>

<template>
  <FormDialog
    destructive
    :title="$t('consoleOrders.markTest.title')"
    :text="$t('consoleOrders.markTest.text')"
    :confirm="$t('consoleOrders.markTest.action')"
    :success="$t('consoleOrders.markTest.done')"
    :disabled="!isTrial"
    :action="action"
    :submit="() => action.run({ orderId })"
  >
    <UCheckbox v-model="isTrial" :label="$t('consoleOrders.markTest.consent')" />
  </FormDialog>
</template>
