<script setup lang="ts">
import type { CombinedError } from '@urql/core'
import { useAsyncState } from '@vueuse/core'
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useAction } from '@/graphql/useAction'
import { useFormat } from '@/ui/useFormat'
import FormDialog from '../../parts/dialogs/FormDialog.vue'
import TagsField from '../../parts/forms/TagsField.vue'
import CategorySelect from '../CategorySelect.vue'
import { DeleteProductGroupMutation, UpdateProductsMutation } from '../documents'
import { useCategoryTree } from '../useProducts'
import { toBulkInputs } from './bulkEdit'
import type { BulkAction } from './bulkEdit'
import { useSelection } from './useSelection'
import type { Selection } from './useSelection'

/** Changes the status, categories or tags of the selected products, or deletes them. */
const props = defineProps<{ action: BulkAction; selection: Selection }>()
const emit = defineEmits<{ done: []; close: [] }>()
const { t } = useI18n()
const { number } = useFormat()
const toast = useToast()
const { categories } = useCategoryTree()
const [update, deletion] = [useAction(UpdateProductsMutation), useAction(DeleteProductGroupMutation)]
const request = props.action === 'delete' ? deletion : update
const { pending, userErrors, fault } = request
const { targetsOf, readCount } = useSelection()
const {
  state: targets,
  isReady,
  isLoading,
} = useAsyncState(targetsOf(props.selection), [], {
  onError: (error) => (fault.value = error as CombinedError),
})

const categoryId = ref('')
const tags = ref<string[]>([])
const needsCategory = computed(() => props.action === 'addCategory' || props.action === 'removeCategory')
const variantCount = computed(() => targets.value.reduce((sum, target) => sum + target.variantCount, 0))
const doneCount = ref(0)
let isStopped = false

/** A second attempt continues at the product that failed. Closing the dialog stops it. */
async function deleteAll() {
  isStopped = false
  for (const { id } of targets.value.slice(doneCount.value)) {
    const isGone = (await deletion.run({ id })) || userErrors.value[0]?.code === 'PRODUCT_GROUP_NOT_FOUND'
    if (!isGone) return
    doneCount.value += 1
    if (isStopped) break
  }
  toast.add({ title: t('consoleProducts.bulk.delete.done', doneCount.value), icon: 'i-lucide-check' })
  emit('done')
}

async function apply() {
  if (props.action === 'delete') return deleteAll()
  let changed = 0
  doneCount.value = 0
  for (const input of toBulkInputs(
    props.action,
    { categoryId: categoryId.value, tags: tags.value.map((tag) => tag.trim()).filter(Boolean) },
    targets.value,
  )) {
    const payload = await update.run(input)
    if (!payload) return
    changed += payload.changedCount ?? 0
    doneCount.value += input.groupIds.length
  }
  toast.add({ title: t('consoleProducts.bulk.done', changed), icon: 'i-lucide-check' })
  emit('done')
}

function close() {
  isStopped = true
  if (pending.value) return
  if (doneCount.value > 0) emit('done')
  else emit('close')
}
</script>

<template>
  <FormDialog
    :title="
      isReady ? $t(`consoleProducts.bulk.${action}.title`, targets.length) : $t(`consoleProducts.bulk.${action}.action`)
    "
    :text="$t(`consoleProducts.bulk.${action}.text`)"
    :confirm="$t(`consoleProducts.bulk.${action}.action`)"
    :disabled="!isReady || (needsCategory && !categoryId)"
    :destructive="action === 'delete'"
    :action="request"
    :submit="apply"
    @close="close"
  >
    <CategorySelect
      v-if="needsCategory"
      v-model="categoryId"
      :categories="categories"
      :label="$t('consoleProducts.category')"
      :none="$t('consoleProducts.categories.select')"
    />
    <TagsField
      v-if="action === 'addTags' || action === 'removeTags'"
      v-model="tags"
      :max-length="255"
      :help="$t('consoleProducts.help.tags')"
    />
    <p role="status" class="text-sm text-toned">
      <template v-if="isLoading">{{ $t('consoleProducts.bulk.reading', { n: number(readCount) }) }}</template>
      <template v-else-if="doneCount > 0">
        {{
          $t(action === 'delete' ? 'consoleProducts.bulk.delete.progress' : 'consoleProducts.bulk.progress', {
            done: number(doneCount),
            total: number(targets.length),
          })
        }}
      </template>
      <template v-else-if="isReady">
        {{ $t('consoleProducts.bulk.affects', { n: number(variantCount) }, variantCount) }}
      </template>
    </p>
  </FormDialog>
</template>
