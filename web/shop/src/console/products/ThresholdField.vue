<script setup lang="ts">
import { computed, ref, watchEffect } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAction } from '@/graphql/useAction'
import { useShop } from '@/shop/useShop'
import ActionErrors from '@/ui/ActionErrors.vue'
import { readInteger } from '../parts/forms/numbers'
import { UpdateProductMutation } from './documents'
import { useFormPart } from './useFormParts'

/** A variant's own low stock level, which `createProduct` does not take. */
const props = defineProps<{ threshold?: number | null }>()
const { t } = useI18n()
const { shop } = useShop()
const { run, userErrors, fault } = useAction(UpdateProductMutation)
const [saved, typed] = [ref(''), ref('')]
watchEffect(() => (typed.value = saved.value = String(props.threshold ?? '')))
const level = computed(() => readInteger(typed.value, 0, 1_000_000))
const isInvalid = () => typed.value.trim() !== '' && level.value === null
defineExpose({ summary: computed(() => typed.value && `${t('consoleStock.threshold.label')}: ${typed.value}`) })

useFormPart({
  title: 'consoleStock.threshold.label',
  changeCount: () => Number(typed.value !== saved.value),
  isInvalid,
  async save({ ids }) {
    const [sent, lowStockThreshold] = [typed.value, level.value]
    for (const id of ids) if (!(await run({ id, lowStockThreshold }))) return
    saved.value = sent
  },
  discard: () => (typed.value = saved.value),
})
</script>

<template>
  <UFormField
    :label="$t('consoleStock.threshold.label')"
    :help="$t('consoleStock.threshold.help', { n: shop.lowStockThreshold })"
    :error="isInvalid() && $t('consoleProducts.problems.wholeNumber')"
  >
    <UInput v-model="typed" inputmode="numeric" maxlength="7" class="w-full" autocomplete="off" />
    <ActionErrors domain="console" :errors="userErrors" :fault="fault" />
  </UFormField>
</template>
