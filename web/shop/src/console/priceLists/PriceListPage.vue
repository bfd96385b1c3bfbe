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
import QuietButton from '../parts/buttons/QuietButton.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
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
</script>

<template>
  <PageHead
    :title="list?.name ?? $t('consolePriceLists.list')"
    :up="{ to: { name: 'console-price-lists' }, text: $t('consolePriceLists.title') }"
  >
    <template #beside><DiscountStatus v-if="list" :status="list.status" /></template>
    <QuietButton v-if="list" icon="i-lucide-download" :loading="isExporting" @click="download(list)">
      {{ $t('consolePriceLists.export') }}
    </QuietButton>
    <template v-if="list && can('CATALOGUE_WRITE')">
      <QuietButton icon="i-lucide-upload" @click="dialog = 'import'">
        {{ $t('consolePriceLists.import.title') }}
      </QuietButton>
      <SecondaryButton :to="{ name: 'console-price-list-new', query: { from: id } }">
        {{ $t('consolePriceLists.duplicate') }}
      </SecondaryButton>
      <SecondaryButton @click="dialog = 'delete'">
        {{ $t('consolePriceLists.delete.action') }}
      </SecondaryButton>
    </template>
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
