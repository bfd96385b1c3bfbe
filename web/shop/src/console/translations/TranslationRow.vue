<script setup lang="ts">
import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import RichText from '@/ui/RichText.vue'
import { PagePreviewQuery } from '../pages/documents'
import MarkdownField from '../parts/editor/MarkdownField.vue'
import OutcomeTag from '../parts/values/OutcomeTag.vue'
import DescriptionField from '../products/DescriptionField.vue'
import type { Description } from '../products/productForm'
import type { TranslationField } from './documents'

/** One original beside its translation. */
const props = defineProps<{ field: TranslationField; from: string; to: string; readonly: boolean; error?: string }>()
/** The text to save; undefined while there is no change. */
const edit = defineModel<string>()
const { t } = useI18n()

const TAGS = {
  MISSING: { icon: 'i-lucide-circle-dashed', tone: 'quiet' },
  OUTDATED: { icon: 'i-lucide-triangle-alert', tone: 'warning' },
  TRANSLATED: { icon: 'i-lucide-check', tone: 'good' },
} as const

const label = computed(() => t(`consoleTranslations.fields.${props.field.key.split('.')[0]}`))
const stored = computed(() => props.field.text ?? '')
const text = computed({
  get: () => edit.value ?? stored.value,
  set: (text) => (edit.value = text === stored.value ? undefined : text),
})
const description = computed({
  get: (): Description => ({ format: 'html', text: text.value }),
  set: (value: Description) => (text.value = value.text),
})
/** The editor renders only HTML that the server has sanitised: the original, or the stored translation. */
const preview = computed<Description>(() => ({
  format: 'html',
  text: text.value === props.field.original ? text.value : stored.value,
}))
const { data: original } = useQuery({
  query: PagePreviewQuery,
  variables: computed(() => ({ markdown: props.field.original })),
  pause: props.field.format !== 'MARKDOWN',
})
</script>

<template>
  <div class="grid gap-x-6 gap-y-2 text-sm md:grid-cols-2">
    <div class="min-w-0">
      <p class="mb-1 flex flex-wrap justify-between gap-x-3 text-muted">
        {{ $t('consoleTranslations.original', { label }) }}
        <OutcomeTag v-bind="TAGS[field.status]" :text="$t(`consoleTranslations.status.${field.status}`)" />
      </p>
      <div :lang="from" class="min-h-8 rounded-md bg-muted px-2.5 py-1.5 wrap-anywhere">
        <RichText v-if="field.format === 'HTML'" :html="field.original" />
        <RichText v-else-if="original" :html="original.pagePreview" />
        <p v-else class="whitespace-pre-wrap">{{ field.original }}</p>
      </div>
    </div>
    <div class="min-w-0">
      <DescriptionField v-if="field.format === 'HTML'" v-model="description" :saved="preview" always-formatted />
      <MarkdownField v-else-if="field.format === 'MARKDOWN'" v-model="text" :label="label" />
      <UFormField v-else :label="label">
        <UInput
          v-if="field.format === 'LINE'"
          v-model="text"
          :lang="to"
          :maxlength="field.maxLength"
          :readonly="readonly"
          class="w-full"
        />
        <UTextarea
          v-else
          v-model="text"
          :lang="to"
          :maxlength="field.maxLength"
          :readonly="readonly"
          :rows="3"
          autoresize
          class="w-full"
        />
      </UFormField>
      <p v-if="error" role="alert" lang="en" class="mt-1 text-error first-letter:uppercase">{{ error }}</p>
      <template v-if="!readonly && edit === undefined">
        <UButton v-if="field.status === 'OUTDATED'" variant="link" size="sm" class="px-0" @click="edit = stored">
          {{ $t('consoleTranslations.confirm') }}
        </UButton>
        <UButton
          v-else-if="field.status === 'MISSING'"
          variant="link"
          size="sm"
          class="px-0"
          @click="edit = field.original"
        >
          {{ $t('consoleTranslations.copy') }}
        </UButton>
      </template>
    </div>
  </div>
</template>
