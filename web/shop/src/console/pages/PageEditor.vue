<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { onBeforeRouteLeave, useRouter } from 'vue-router'
import { useToast } from '@nuxt/ui/composables/useToast'
import { generalErrors } from '@/graphql/errors'
import ActionErrors from '@/ui/ActionErrors.vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import FieldForm from '@/ui/FieldForm.vue'
import SelectField from '@/ui/SelectField.vue'
import TextField from '@/ui/TextField.vue'
import { useSession } from '@/account/useSession'
import ReadOnlyUnless from '../parts/access/ReadOnlyUnless.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import MarkdownField from '../parts/editor/MarkdownField.vue'
import PageHead from '../parts/layout/PageHead.vue'
import { KINDS, usePageEditor } from './usePageEditor'

/** Give it a new key when the slug changes. */
const props = defineProps<{ slug?: string }>()
const { can } = useSession()
const { t } = useI18n()
const router = useRouter()
const toast = useToast()
const editor = usePageEditor(props.slug)
const { form, state, readFault, isDirty, isConflict, load } = editor
const { pending, userErrors, fault } = editor.saving
const isDeleting = ref(false)

const kinds = computed(() => KINDS.map((value) => ({ value, text: t(`consolePages.kinds.${value}`) })))
const statuses = computed(() => ['published', 'draft'].map((value) => ({ value, text: t(`consolePages.${value}`) })))

const fits = (text: string, most: number) => text.trim() !== '' && [...text].length <= most

function rules() {
  const isValid = {
    title: fits(form.title, 100),
    slug: /^[a-z0-9-]{1,60}$/.test(form.slug),
    markdown: fits(form.markdown, 100_000),
  }
  return Object.entries(isValid).flatMap(([name, valid]) =>
    valid ? [] : [{ name, message: t(`consolePages.invalid.${name}`) }],
  )
}

async function finish(action: () => Promise<boolean>, message: 'saved' | 'deleted') {
  if (!(await action())) return
  toast.add({ title: t(`consolePages.${message}`), icon: 'i-lucide-check' })
  await router.push({ name: 'console-pages' })
}

onBeforeRouteLeave(() => !isDirty.value || window.confirm(t('consolePages.leave')))
</script>

<template>
  <div>
    <PageHead
      :title="$t(slug ? 'consolePages.edit' : 'consolePages.new')"
      :up="{ to: { name: 'console-pages' }, text: $t('consolePages.title') }"
      :more="
        slug && state === 'ready'
          ? [
              { label: $t('consoleProducts.inShop'), icon: 'i-lucide-store', to: `/pages/${slug}` },
              can('SETTINGS_WRITE') && {
                label: $t('consolePages.delete'),
                icon: 'i-lucide-trash-2',
                color: 'error',
                onSelect: () => (isDeleting = true),
              },
            ]
          : undefined
      "
    >
      <template v-if="slug && state === 'ready'" #default>
        <SecondaryButton :to="{ name: 'console-storefront', query: { page: slug } }" icon="i-lucide-panel-top">
          {{ $t('consoleStorefront.sections') }}
        </SecondaryButton>
      </template>
    </PageHead>
    <ReadOnlyUnless v-if="state === 'ready'" permission="SETTINGS_WRITE">
      <FieldForm
        :state="form"
        domain="console"
        :errors="userErrors"
        :rules="rules"
        class="max-w-3xl"
        @submit="finish(editor.save, 'saved')"
      >
        <div class="grid gap-5 sm:grid-cols-2">
          <TextField v-model="form.title" name="title" :label="$t('consolePages.fields.title')" />
          <TextField
            v-model="form.slug"
            name="slug"
            :label="$t('consolePages.fields.slug')"
            :help="`/pages/${form.slug}`"
            :readonly="Boolean(slug)"
          />
          <SelectField v-model="form.kind" :label="$t('consolePages.fields.kind')" :options="kinds" large />
          <SelectField v-model="form.status" :label="$t('consolePages.status')" :options="statuses" large />
        </div>
        <p v-if="form.kind === 'TERMS'" class="text-sm text-muted">{{ $t('consolePages.termsHelp') }}</p>
        <MarkdownField v-model="form.markdown" name="markdown" :label="$t('consolePages.fields.markdown')" />
        <ActionErrors domain="console" :errors="generalErrors(userErrors)" :fault="fault ?? readFault" />
        <div v-if="isConflict" class="flex flex-wrap gap-3">
          <UButton @click="finish(editor.overwrite, 'saved')">{{ $t('consolePages.keepMine') }}</UButton>
          <SecondaryButton @click="load">{{ $t('consolePages.loadTheirs') }}</SecondaryButton>
        </div>
        <UButton v-else type="submit" :loading="pending">{{ $t('console.save') }}</UButton>
      </FieldForm>
    </ReadOnlyUnless>
    <p v-else-if="state === 'missing'" class="border-t border-default py-10 text-muted">
      {{ $t('console.errors.PAGE_NOT_FOUND') }}
    </p>
    <FaultNotice v-else-if="readFault" :fault="readFault" @retry="load" />
    <USkeleton v-else class="h-64 max-w-3xl" aria-hidden="true" />
    <FormDialog
      v-if="isDeleting"
      :title="$t('consolePages.delete')"
      :text="$t('consolePages.deleteText')"
      :confirm="$t('consolePages.delete')"
      destructive
      :action="editor.deletion"
      :submit="() => finish(editor.remove, 'deleted')"
      @close="isDeleting = false"
    />
  </div>
</template>
