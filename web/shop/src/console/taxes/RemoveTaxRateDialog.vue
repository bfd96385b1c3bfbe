<script setup lang="ts">
import { useI18n } from 'vue-i18n'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { RemoveTaxRateMutation } from './documents'
import type { TaxRate } from './taxRateForm'
import { useTaxNames } from './useTaxNames'

/** Confirms the removal of a tax rate. */
const props = defineProps<{ rate: TaxRate }>()
const emit = defineEmits<{ done: [title: string]; close: [] }>()
const { t } = useI18n()
const { nameOf } = useTaxNames()
const { run, pending, userErrors, fault } = useAction(RemoveTaxRateMutation)

async function confirm() {
  if (await run({ id: props.rate.id })) emit('done', t('consoleTaxes.remove.done'))
}
</script>

<template>
  <FormDialog
    open
    :title="$t('consoleTaxes.removeOf', { rate: nameOf(rate) })"
    :text="$t('consoleTaxes.remove.text')"
    :confirm="$t('consoleTaxes.remove.action')"
    destructive
    :pending="pending"
    :errors="userErrors"
    :fault="fault"
    @update:open="emit('close')"
    @confirm="confirm"
  />
</template>
