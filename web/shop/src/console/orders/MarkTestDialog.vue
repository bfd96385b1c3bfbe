<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import { useFinish } from '../afterSale/useFinish'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { MarkOrderAsTestMutation } from '../payments/documents'

/** Marks a trial order as a test. */
const props = defineProps<{ orderId: string }>()
const emit = defineEmits<{ tried: []; close: [] }>()

const finish = useFinish(emit)
const { run, pending, userErrors, fault } = useAction(MarkOrderAsTestMutation)
const isTrial = ref(false)
const mark = async () => finish(await run({ orderId: props.orderId }), 'consoleOrders.markTest.done')
</script>

<template>
  <FormDialog
    open
    destructive
    :title="$t('consoleOrders.markTest.title')"
    :text="$t('consoleOrders.markTest.text')"
    :confirm="$t('consoleOrders.markTest.action')"
    :disabled="!isTrial"
    :pending="pending"
    :errors="userErrors"
    :fault="fault"
    @update:open="emit('close')"
    @confirm="mark"
  >
    <UCheckbox v-model="isTrial" :label="$t('consoleOrders.markTest.consent')" />
  </FormDialog>
</template>
