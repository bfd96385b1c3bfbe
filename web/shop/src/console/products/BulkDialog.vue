<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useAction } from '@/graphql/useAction'
import SelectField from '@/ui/SelectField.vue'
import { useFormat } from '@/ui/useFormat'
import ActionDialog from '../parts/ActionDialog.vue'
import { bulkProblem, MAX_BULK_VARIANTS, PRICE_MODES, toBulkInput } from './bulkEdit'
import type { BulkAction, BulkForm, BulkTarget } from './bulkEdit'
import CategorySelect from './CategorySelect.vue'
import { UpdateProductsMutation } from './documents'
import { useProductRules } from './useProductRules'
import { useCategoryTree } from './useProducts'

/** Confirms one change to all variants of the selected products. */
const props = defineProps<{ action: BulkAction; targets: readonly BulkTarget[] }>()
const emit = defineEmits<{ done: []; close: [] }>()
const { t } = useI18n()
const { number } = useFormat()
const toast = useToast()
const translate = useProductRules()
const { categories } = useCategoryTree()
const { run, pending, userErrors, fault } = useAction(UpdateProductsMutation)

const form = ref<BulkForm>({ mode: 'set', amount: '', categoryId: '' })
const modes = computed(() => PRICE_MODES.map((value) => ({ value, text: t(`consoleProducts.bulk.modes.${value}`) })))
const variantCount = computed(() => props.targets.reduce((sum, target) => sum + target.variantCount, 0))

const wasSubmitted = ref(false)
const problem = computed(() => bulkProblem(props.action, form.value, props.targets))
const error = computed(() => (wasSubmitted.value && problem.value ? translate([problem.value])[0]?.message : undefined))

async function apply() {
  wasSubmitted.value = true
  if (problem.value) return
  const payload = await run(toBulkInput(props.action, form.value, props.targets))
  if (!payload) return
  toast.add({ title: t('consoleProducts.bulk.done', payload.changedCount ?? 0), icon: 'i-lucide-check' })
  emit('done')
}
</script>

<template>
  <ActionDialog
    open
    :title="$t(`consoleProducts.bulk.${action}.title`, targets.length)"
    :text="`${$t(`consoleProducts.bulk.${action}.text`)} ${$t('consoleProducts.bulk.affects', { n: number(variantCount) }, variantCount)}`"
    :confirm="$t(`consoleProducts.bulk.${action}.action`)"
    :disabled="variantCount > MAX_BULK_VARIANTS"
    :pending="pending"
    :errors="userErrors"
    :fault="fault"
    @update:open="emit('close')"
    @confirm="apply"
  >
    <template v-if="action === 'price'">
      <SelectField :model-value="form.mode" :label="$t('consoleProducts.bulk.mode')" :options="modes" @update:model-value="form.mode = $event as BulkForm['mode']" />
      <UFormField
        :label="form.mode === 'set' ? $t('consoleProducts.bulk.newPrice', { currency: targets[0]?.currencyCode }) : $t('consoleProducts.bulk.percent')"
        :error="error"
      >
        <UInput v-model="form.amount" inputmode="decimal" class="w-full" autocomplete="off" />
      </UFormField>
    </template>
    <UFormField v-else-if="action === 'addCategory' || action === 'removeCategory'" :error="error">
      <CategorySelect v-model="form.categoryId" :categories="categories" :label="$t('consoleProducts.category')" :none="$t('consoleProducts.categories.select')" />
    </UFormField>
    <p v-if="variantCount > MAX_BULK_VARIANTS" role="alert" class="text-sm text-error">
      {{ $t('consoleProducts.bulk.tooMany', { n: number(MAX_BULK_VARIANTS) }) }}
    </p>
  </ActionDialog>
</template>
