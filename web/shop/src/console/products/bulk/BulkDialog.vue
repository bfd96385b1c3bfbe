<script setup lang="ts">
import type { CombinedError } from '@urql/core'
import { useAsyncState } from '@vueuse/core'
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useAction } from '@/graphql/useAction'
import { useFormat } from '@/ui/useFormat'
import ActionDialog from '../../parts/dialogs/ActionDialog.vue'
import CategorySelect from '../CategorySelect.vue'
import { UpdateProductsMutation } from '../documents'
import { useCategoryTree } from '../useProducts'
import { toBulkInputs } from './bulkEdit'
import type { BulkAction } from './bulkEdit'
import { useSelection } from './useSelection'
import type { Selection } from './useSelection'

/** Changes the status or categories of the selected products. */
const props = defineProps<{ action: BulkAction; selection: Selection }>()
const emit = defineEmits<{ done: []; close: [] }>()
const { t } = useI18n()
const { number } = useFormat()
const toast = useToast()
const { categories } = useCategoryTree()
const { run, pending, userErrors, fault } = useAction(UpdateProductsMutation)
const { targetsOf, readCount } = useSelection()
const { state: targets, isReady, isLoading } = useAsyncState(targetsOf(props.selection), [], {
  onError: (error) => (fault.value = error as CombinedError),
})

const categoryId = ref('')
const needsCategory = computed(() => props.action === 'addCategory' || props.action === 'removeCategory')
const variantCount = computed(() => targets.value.reduce((sum, target) => sum + target.variantCount, 0))
const doneCount = ref(0)

async function apply() {
  let changed = 0
  doneCount.value = 0
  for (const input of toBulkInputs(props.action, categoryId.value, targets.value)) {
    const payload = await run(input)
    if (!payload) return
    changed += payload.changedCount ?? 0
    doneCount.value += input.groupIds.length
  }
  toast.add({ title: t('consoleProducts.bulk.done', changed), icon: 'i-lucide-check' })
  emit('done')
}

function close() {
  if (pending.value) return
  if (doneCount.value > 0) emit('done')
  else emit('close')
}
</script>

<template>
  <ActionDialog
    open
    :title="isReady ? $t(`consoleProducts.bulk.${action}.title`, targets.length) : $t(`consoleProducts.bulk.${action}.action`)"
    :text="$t(`consoleProducts.bulk.${action}.text`)"
    :confirm="$t(`consoleProducts.bulk.${action}.action`)"
    :disabled="!isReady || (needsCategory && !categoryId)"
    :pending="pending"
    :errors="userErrors"
    :fault="fault"
    @update:open="close"
    @confirm="apply"
  >
    <CategorySelect v-if="needsCategory" v-model="categoryId" :categories="categories" :label="$t('consoleProducts.category')" :none="$t('consoleProducts.categories.select')" />
    <p role="status" class="text-sm text-toned">
      <template v-if="isLoading">{{ $t('consoleProducts.bulk.reading', { n: number(readCount) }) }}</template>
      <template v-else-if="doneCount > 0">{{ $t('consoleProducts.bulk.progress', { done: number(doneCount), total: number(targets.length) }) }}</template>
      <template v-else-if="isReady">{{ $t('consoleProducts.bulk.affects', { n: number(variantCount) }, variantCount) }}</template>
    </p>
  </ActionDialog>
</template>
