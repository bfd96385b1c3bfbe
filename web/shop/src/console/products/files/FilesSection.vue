<script setup lang="ts">
import { computed, reactive, ref, useTemplateRef } from 'vue'
import { useSession } from '@/account/useSession'
import { useDownload } from '@/app/download'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import { fileSize } from '@/ui/fileSize'
import { useFormat } from '@/ui/useFormat'
import QuietButton from '../../parts/buttons/QuietButton.vue'
import SecondaryButton from '../../parts/buttons/SecondaryButton.vue'
import { useFreshQuery } from '../../parts/data/useFreshQuery'
import IconButton from '../../parts/lists/IconButton.vue'
import FoldedSection from '../FoldedSection.vue'
import { useFormPart } from '../useFormParts'
import { DeleteProductFileMutation, ProductFilesQuery } from './documents'
import { useFileUpload } from './useFileUpload'
import type { Failure } from './useFileUpload'

/** The files that the buyers of the variant `id` can download. Changes wait for the form's Save. */
const props = defineProps<{ id?: string; forSeveral: boolean; shipped: boolean; soldOut?: boolean }>()
const emit = defineEmits<{ untrack: [] }>()
const { can } = useSession()
const { region, dateTime } = useFormat()
const variables = () => ({ id: props.id ?? '' })
const { data, error, refresh } = useFreshQuery({ query: ProductFilesQuery, variables, pause: () => !props.id })
const { upload, stop, progress, userErrors, fault } = useFileUpload()
const { download, pending: downloading, failure: downloadFailure } = useDownload()
const removal = useAction(DeleteProductFileMutation)
/** `attached` lists the variants that have the file already. */
const chosen = reactive(new Set<{ file: File; replacesId?: string; attached: string[]; failure?: Failure | null }>())
const deleted = reactive(new Set<string>())
const replacedId = ref<string>()
const additions = useTemplateRef('additions')
const replacement = useTemplateRef('replacement')
const files = computed(() => data.value?.productFiles ?? [])
const names = computed(() => [...files.value, ...[...chosen].map(({ file }) => file)].map(({ name }) => name))
const isReplaced = (id: string) => [...chosen].some(({ replacesId }) => replacesId === id)

function chooseReplacement(id: string) {
  replacedId.value = id
  replacement.value?.click()
}

function onChosen(event: Event, replacesId?: string) {
  const input = event.target as HTMLInputElement
  for (const file of input.files ?? []) chosen.add({ file, replacesId, attached: [] })
  // Lets the same file be chosen again.
  input.value = ''
}

useFormPart({
  title: 'consoleProducts.files.title',
  changeCount: () => chosen.size + deleted.size,
  async save({ ids }) {
    for (const id of deleted) if (await removal.run({ id })) deleted.delete(id)
    for (const entry of chosen) {
      entry.failure = null
      for (const id of ids.filter((id) => !entry.attached.includes(id))) {
        entry.failure ??= await upload(id, entry.file, entry.replacesId)
        if (!entry.failure) entry.attached.push(id)
      }
      if (!entry.failure) chosen.delete(entry)
      if (entry.failure === 'interrupted') break
    }
    await refresh()
  },
  discard: () => [chosen, deleted].forEach((changes) => changes.clear()),
})
</script>

<template>
  <FoldedSection :title="$t('consoleProducts.files.title')" :summary="names.join(', ')" class="text-sm">
    <input
      ref="additions"
      type="file"
      hidden
      multiple
      :aria-label="$t('consoleProducts.files.add')"
      @change="onChosen($event)"
    />
    <input ref="replacement" type="file" hidden @change="onChosen($event, replacedId)" />
    <p class="text-muted">
      {{ $t('consoleProducts.files.help') }} {{ forSeveral ? $t('consoleProducts.files.each') : '' }}
    </p>
    <FaultNotice v-if="error" :fault="error" @retry="refresh" />
    <template v-if="names.length > 0">
      <ul
        class="divide-y divide-(--ui-border-muted) border-y border-default *:flex *:flex-wrap *:items-center *:gap-1 *:py-2"
      >
        <li v-for="{ id: fileId, name, url, sizeBytes, updatedAt } in files" :key="fileId">
          <div class="min-w-40 flex-1">
            <p
              class="font-medium wrap-anywhere text-highlighted"
              :class="{ 'line-through': deleted.has(fileId) || isReplaced(fileId) }"
            >
              {{ name }}
            </p>
            <p v-if="deleted.has(fileId)" role="alert" class="text-warning">
              {{ $t('consoleProducts.files.deleteText') }}
            </p>
            <p v-else class="text-muted">{{ fileSize(sizeBytes, region) }} · {{ dateTime(updatedAt) }}</p>
          </div>
          <QuietButton
            icon="i-lucide-download"
            :loading="downloading === url"
            :aria-label="$t('consoleProducts.files.download', { name })"
            @click="void download(url, name)"
          />
          <template v-if="can('CATALOGUE_WRITE') && !progress && !isReplaced(fileId)">
            <QuietButton v-if="!deleted.has(fileId)" @click="chooseReplacement(fileId)">
              {{ $t('consoleProducts.files.replace') }}
              <span class="sr-only">{{ name }}</span>
            </QuietButton>
            <IconButton
              :icon="deleted.has(fileId) ? 'i-lucide-undo-2' : 'i-lucide-trash-2'"
              :label="$t(`consoleProducts.files.${deleted.has(fileId) ? 'keep' : 'delete'}`, { name })"
              @click="deleted.delete(fileId) || deleted.add(fileId)"
            />
          </template>
        </li>
        <li v-for="(entry, index) in chosen" :key="index">
          <div class="min-w-40 flex-1 wrap-anywhere">
            <p class="font-medium text-highlighted">{{ entry.file.name }}</p>
            <p v-if="entry.failure" role="alert" class="text-error">
              {{ $t(`consoleProducts.files.failures.${entry.failure}`, { name: entry.file.name }) }}
            </p>
            <p v-else class="text-muted">
              {{ fileSize(entry.file.size, region) }} · {{ $t('consoleProducts.files.waiting') }}
            </p>
          </div>
          <IconButton
            v-if="!progress"
            icon="i-lucide-trash-2"
            :label="$t('consoleProducts.files.delete', { name: entry.file.name })"
            @click="chosen.delete(entry)"
          />
        </li>
      </ul>
      <p class="text-muted">{{ $t('consoleProducts.files.kept') }}</p>
    </template>
    <SecondaryButton v-if="can('CATALOGUE_WRITE') && !progress" icon="i-lucide-plus" @click="additions?.click()">
      {{ $t('consoleProducts.files.add') }}
    </SecondaryButton>
    <p v-if="downloadFailure" role="alert" class="text-error">{{ $t('consoleProducts.files.downloadFailed') }}</p>
    <ActionErrors
      domain="consoleProducts.files"
      :errors="[...userErrors, ...removal.userErrors.value]"
      :fault="fault ?? removal.fault.value"
    />
    <template #warnings>
      <p v-if="names.length > 0 && shipped" class="font-medium text-toned">{{ $t('consoleProducts.files.shipped') }}</p>
      <div v-else-if="names.length > 0 && soldOut" role="alert" class="space-y-2 rounded-md border border-warning p-3">
        <p>{{ $t('consoleProducts.files.soldOut') }}</p>
        <UButton v-if="can('CATALOGUE_WRITE')" size="sm" @click="emit('untrack')">
          {{ $t('consoleProducts.files.stopTracking') }}
        </UButton>
      </div>
      <div v-if="progress" class="flex items-end gap-3">
        <UProgress :model-value="progress.sent" :max="progress.size" :aria-label="progress.name" status />
        <SecondaryButton size="sm" class="shrink-0" @click="stop">
          {{ $t('consoleProducts.files.stop') }}
        </SecondaryButton>
      </div>
    </template>
  </FoldedSection>
</template>
