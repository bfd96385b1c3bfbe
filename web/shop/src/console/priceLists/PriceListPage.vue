<script setup lang="ts">
import { computed, nextTick, ref, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useSession } from '@/account/useSession'
import { usePageTitle } from '@/app/usePageTitle'
import { useAction } from '@/graphql/useAction'
import { useShop } from '@/shop/useShop'
import ActionErrors from '@/ui/ActionErrors.vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import DiscountStatus from '../discounts/DiscountStatus.vue'
import type { RareActions } from '../parts/buttons/rareActions'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import PageHead from '../parts/layout/PageHead.vue'
import ReadOnlyUnless from '../parts/access/ReadOnlyUnless.vue'
import MessageList from '../taxes/MessageList.vue'
import { DeletePriceListMutation } from './documents'
import ImportPricesDialog from './ImportPricesDialog.vue'
import MarketNotice from './MarketNotice.vue'
import PriceListEditor from './PriceListEditor.vue'
import { usePriceExport } from './usePriceFiles'
import { usePriceLists } from './usePriceLists'

const props = defineProps<{ id: string }>()
const { can } = useSession()
const { t } = useI18n()
const router = useRouter()
const toast = useToast()
const { lists, error, refresh } = usePriceLists()
const { download, isExporting, exportFault } = usePriceExport()
const deletion = useAction(DeletePriceListMutation)

const list = computed(() => lists.value?.find(({ id }) => id === props.id))
usePageTitle(() => list.value?.name)

const dialog = ref<'import' | 'delete' | null>(null)
const imported = shallowRef<{ text: string; warnings: string[] }>()
/** Removes the editor, which would ask about unsaved changes. */
const isDeleted = ref(false)

function finishImport(result?: typeof imported.value) {
  imported.value = result
  dialog.value = null
  void refresh()
}

async function remove() {
  if (!(await deletion.run({ id: props.id }))) return
  toast.add({ title: t('consolePriceLists.delete.done'), icon: 'i-lucide-check' })
  void useShop().refresh()
  isDeleted.value = true
  await nextTick()
  await router.replace({ name: 'console-price-lists' })
}

const more = computed((): RareActions => {
  const shown = list.value
  if (!shown) return []
  const mayWrite = can('CATALOGUE_WRITE')
  return [
    {
      label: t('consolePriceLists.export'),
      icon: 'i-lucide-download',
      disabled: isExporting.value,
      onSelect: () => download(shown),
    },
    mayWrite && {
      label: t('consolePriceLists.import.title'),
      icon: 'i-lucide-upload',
      onSelect: () => (dialog.value = 'import'),
    },
    mayWrite && {
      label: t('consolePriceLists.duplicate'),
      icon: 'i-lucide-copy',
      to: { name: 'console-price-list-new', query: { from: shown.id } },
    },
    mayWrite && {
      label: t('consolePriceLists.delete.action'),
      icon: 'i-lucide-trash-2',
      color: 'error',
      onSelect: () => (dialog.value = 'delete'),
    },
  ]
})
</script>

<template>
  <PageHead
    :title="list?.name ?? $t('consolePriceLists.list')"
    :up="{ to: { name: 'console-price-lists' }, text: $t('consolePriceLists.title') }"
    :more
  >
    <template #beside><DiscountStatus v-if="list" :status="list.status" /></template>
  </PageHead>
  <div role="status">
    <div v-if="imported" class="mb-6 max-w-2xl border-l-2 border-primary py-1 pl-4 text-sm">
      <p>{{ imported.text }}</p>
      <MessageList
        v-if="imported.warnings.length > 0"
        :messages="imported.warnings"
        :label="$t('consolePriceLists.import.warnings')"
      />
    </div>
  </div>
  <div v-if="lists && list" :key="list.id" class="space-y-6">
    <ActionErrors domain="console" :errors="[]" :fault="exportFault" />
    <MarketNotice v-if="list.status !== 'ENDED' && !list.allCurrencies" :list="list" :lists="lists" />
    <ReadOnlyUnless permission="CATALOGUE_WRITE"><PriceListEditor v-if="!isDeleted" :list="list" /></ReadOnlyUnless>
  </div>
  <FaultNotice v-else-if="error" :fault="error" @retry="refresh" />
  <p v-else-if="lists" class="border-t border-default py-10 text-muted">
    {{ $t('console.errors.PRICE_LIST_NOT_FOUND') }}
  </p>
  <LoadingLines v-else :count="8" />
  <ImportPricesDialog v-if="dialog === 'import'" :list-id="id" @done="finishImport" @close="finishImport()" />
  <FormDialog
    v-if="dialog === 'delete'"
    :title="$t('consolePriceLists.delete.title')"
    :text="$t('consolePriceLists.delete.text')"
    :confirm="$t('consolePriceLists.delete.action')"
    destructive
    :action="deletion"
    :submit="remove"
    @close="dialog = null"
  />
</template>
