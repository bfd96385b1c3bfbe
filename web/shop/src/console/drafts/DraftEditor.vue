<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import type { RouteLocationRaw } from 'vue-router'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useSendsEmail } from '@/account/useSendsEmail'
import FieldForm from '@/ui/FieldForm.vue'
import type { Customer } from '../customers/useCustomers'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import { useLeaveWarning } from '../parts/forms/useLeaveWarning'
import CompleteDialog from './CompleteDialog.vue'
import DeleteDraft from './DeleteDraft.vue'
import DraftCharges from './DraftCharges.vue'
import DraftCustomer from './DraftCustomer.vue'
import DraftErrors from './DraftErrors.vue'
import type { Draft } from './draftForm'
import DraftLines from './DraftLines.vue'
import { useDraftActions } from './useDraftActions'
import { useDraftForm } from './useDraftForm'
import { usePreview } from './useDrafts'

const props = defineProps<{ draft?: Draft; customer?: Customer | null }>()
const { t } = useI18n()
const router = useRouter()
const toast = useToast()
const sendsEmail = useSendsEmail()
const editor = useDraftForm(props.draft ?? null, props.customer ?? null)
const preview = usePreview(computed(() => editor.terms))
const { saved, pending, errors, fault, save, complete } = useDraftActions(props.draft ?? null, (id) =>
  leave({ name: 'console-order', params: { id } }),
)

const entered = computed(() => JSON.stringify(editor.content))
const lastSaved = ref(entered.value)
const isDirty = computed(() => entered.value !== lastSaved.value)
useLeaveWarning(() => isDirty.value)
watch(entered, () => (errors.value = []))

function leave(to: RouteLocationRaw) {
  lastSaved.value = entered.value
  return router.replace(to)
}

const intent = ref<'save' | 'complete'>('save')
const isCompleting = ref(false)

async function submit() {
  const sent = entered.value
  if (!(await save(editor.content)) || !saved.value) return
  lastSaved.value = sent
  const { id, items } = saved.value
  for (const line of editor.form.lines)
    line.product = items.find(({ productId }) => productId === line.productId)?.product ?? line.product
  preview.refresh()
  // Edits made during the request are not saved yet.
  if (isDirty.value) return
  isCompleting.value = intent.value === 'complete'
  if (isCompleting.value) return
  toast.add({ title: t('consoleDrafts.saved'), icon: 'i-lucide-check' })
  await leave({ name: 'console-draft', params: { id } })
}
</script>

<template>
  <FieldForm :state="editor.state" domain="consoleDrafts" :rules="editor.rules" @submit="submit">
    <div class="grid max-w-6xl grid-cols-1 gap-x-12 gap-y-8 xl:grid-cols-[21rem_minmax(0,1fr)]">
      <DraftCustomer :editor="editor" :preview="preview" />
      <div class="space-y-8">
        <DraftLines
          v-model="editor.form.lines"
          :currency="editor.currency"
          :unit-prices="preview.isBusy ? undefined : preview.prices?.unitPrices"
        />
        <DraftCharges :editor="editor" :preview="preview" />
        <DraftErrors
          v-if="!isCompleting"
          :errors="errors.length > 0 ? errors : preview.errors"
          :fault="fault"
          :lines="editor.form.lines"
        />
        <div class="flex flex-wrap justify-end gap-2">
          <DeleteDraft v-if="saved" :id="saved.id" @deleted="leave({ name: 'console-drafts' })" />
          <SecondaryButton type="submit" size="lg" :loading="pending && intent === 'save'" @click="intent = 'save'">
            {{ $t('consoleDrafts.save') }}
          </SecondaryButton>
          <UButton type="submit" size="lg" :loading="pending && intent === 'complete'" @click="intent = 'complete'">
            {{ $t('consoleDrafts.complete.action') }}
          </UButton>
        </div>
      </div>
    </div>
  </FieldForm>
  <CompleteDialog
    v-if="isCompleting && saved"
    :draft="saved"
    :pending="pending"
    :sends-email="sendsEmail"
    @confirm="complete"
    @close="isCompleting = false"
  >
    <DraftErrors :errors="errors" :fault="fault" :lines="saved.items" />
  </CompleteDialog>
</template>
