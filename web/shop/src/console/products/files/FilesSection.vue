<script setup lang="ts">
import { useQuery } from '@urql/vue'
import { computed, ref, useTemplateRef, watchEffect } from 'vue'
import { useSession } from '@/account/useSession'
import { useDownload } from '@/app/download'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import { fileSize } from '@/ui/fileSize'
import { useFormat } from '@/ui/useFormat'
import ActionDialog from '../../parts/dialogs/ActionDialog.vue'
import { useLeaveWarning } from '../../parts/forms/useLeaveWarning'
import SectionHead from '../../parts/layout/SectionHead.vue'
import { UpdateProductMutation } from '../documents'
import { isBundle } from '../productForm'
import type { Product } from '../productForm'
import { DeleteProductFileMutation, ProductFilesQuery } from './documents'
import { useFileUpload } from './useFileUpload'

/** The files that the buyers of a variant can download. */
const props = defineProps<{ product: Product }>()
const emit = defineEmits<{ changed: []; uploading: [isUploading: boolean] }>()
const { can } = useSession()
const { region, dateTime } = useFormat()
const { data, error, executeQuery } = useQuery({
  query: ProductFilesQuery,
  variables: { id: props.product.id },
  requestPolicy: 'cache-and-network',
})
const { upload, stop, progress, failures, userErrors, fault } = useFileUpload(props.product.id, reload)
const { download, pending: downloading, failure: downloadFailure } = useDownload()
const removal = useAction(DeleteProductFileMutation)
const update = useAction(UpdateProductMutation)
const isSoldOut = computed(() => !props.product.inStock && !props.product.requiresShipping && !isBundle(props.product))
const deleting = ref<{ id: string; name: string }>()
const replacedId = ref<string>()
const additions = useTemplateRef('additions')
const replacement = useTemplateRef('replacement')
useLeaveWarning(() => progress.value !== null)
watchEffect(() => emit('uploading', progress.value !== null))

function reload() {
  executeQuery({ requestPolicy: 'network-only' })
  emit('changed')
}

function chooseReplacement(id: string) {
  replacedId.value = id
  replacement.value?.click()
}

function onChosen(event: Event, replacesId?: string) {
  const input = event.target as HTMLInputElement
  void upload([...(input.files ?? [])], replacesId)
  // Lets the same file be chosen again.
  input.value = ''
}

async function stopTracking() {
  if (await update.run({ id: props.product.id, stockPolicy: 'UNTRACKED' })) emit('changed')
}

async function remove(id: string) {
  if (!(await removal.run({ id }))) return
  deleting.value = undefined
  reload()
}
</script>

<template>
  <section class="min-w-0 space-y-3 text-sm">
    <SectionHead :title="$t('consoleProducts.files.title')" class="text-base">
      <UButton
        v-if="can('CATALOGUE_WRITE')"
        color="neutral"
        variant="outline"
        size="sm"
        @click="progress ? stop() : additions?.click()"
      >
        {{ $t(progress ? 'consoleProducts.files.stop' : 'consoleProducts.files.add') }}
      </UButton>
    </SectionHead>
    <input
      ref="additions"
      type="file"
      hidden
      multiple
      :aria-label="$t('consoleProducts.files.add')"
      @change="onChosen($event)"
    />
    <input ref="replacement" type="file" hidden @change="onChosen($event, replacedId)" />
    <p class="text-muted">{{ $t('consoleProducts.files.help') }}</p>
    <FaultNotice v-if="error" :fault="error" @retry="reload" />
    <template v-if="data?.productFiles.length">
      <ul class="divide-y divide-(--ui-border-muted) border-y border-default">
        <li
          v-for="{ id: fileId, name, url, sizeBytes, updatedAt } in data.productFiles"
          :key="fileId"
          class="flex flex-wrap items-center gap-1 py-2"
        >
          <div class="min-w-40 flex-1">
            <p class="font-medium wrap-anywhere text-highlighted">{{ name }}</p>
            <p class="text-muted">{{ fileSize(sizeBytes, region) }} · {{ dateTime(updatedAt) }}</p>
          </div>
          <UButton
            color="neutral"
            variant="ghost"
            icon="i-lucide-download"
            :loading="downloading === url"
            :aria-label="$t('consoleProducts.files.download', { name })"
            @click="void download(url, name)"
          />
          <template v-if="can('CATALOGUE_WRITE') && !progress">
            <UButton color="neutral" variant="ghost" @click="chooseReplacement(fileId)">
              {{ $t('consoleProducts.files.replace') }}
              <span class="sr-only">{{ name }}</span>
            </UButton>
            <UButton
              color="neutral"
              variant="ghost"
              icon="i-lucide-trash-2"
              :aria-label="$t('consoleProducts.files.delete', { name })"
              @click="deleting = { id: fileId, name }"
            />
          </template>
        </li>
      </ul>
      <p class="text-muted">{{ $t('consoleProducts.files.kept') }}</p>
      <p v-if="product.requiresShipping" class="font-medium text-toned">{{ $t('consoleProducts.files.shipped') }}</p>
      <div v-if="isSoldOut" role="alert" class="space-y-2 rounded-md border border-warning p-3">
        <p>{{ $t('consoleProducts.files.soldOut') }}</p>
        <UButton v-if="can('CATALOGUE_WRITE')" size="sm" :loading="update.pending.value" @click="stopTracking">
          {{ $t('consoleProducts.files.stopTracking') }}
        </UButton>
        <ActionErrors domain="console" :errors="update.userErrors.value" :fault="update.fault.value" />
      </div>
    </template>
    <div v-if="progress" class="space-y-1">
      <p class="wrap-anywhere">
        {{ progress.name }} · {{ fileSize(progress.sent, region) }} / {{ fileSize(progress.size, region) }}
      </p>
      <UProgress :model-value="progress.sent" :max="progress.size" :aria-label="progress.name" />
    </div>
    <p v-for="{ name, reason } in failures" :key="name" role="alert" class="wrap-anywhere text-error">
      {{ $t(`consoleProducts.files.failures.${reason}`, { name }) }}
    </p>
    <p v-if="downloadFailure" role="alert" class="text-error">{{ $t('consoleProducts.files.downloadFailed') }}</p>
    <ActionErrors domain="consoleProducts.files" :errors="userErrors" :fault="fault" />
    <ActionDialog
      v-if="deleting"
      open
      destructive
      :title="$t('consoleProducts.delete.title', { name: deleting.name })"
      :text="$t('consoleProducts.files.deleteText')"
      :confirm="$t('consoleProducts.delete.action')"
      :pending="removal.pending.value"
      :errors="removal.userErrors.value"
      :fault="removal.fault.value"
      @update:open="deleting = undefined"
      @confirm="remove(deleting.id)"
    />
  </section>
</template>
