<script setup lang="ts">
import { computed, reactive, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import type { UserError } from '@/graphql/errors'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import FieldForm from '@/ui/FieldForm.vue'
import TextField from '@/ui/TextField.vue'
import LinkPicker from '../storefront/LinkPicker.vue'
import { CreateRedirectMutation } from './documents'

const props = defineProps<{ from: string }>()
const emit = defineEmits<{ created: [] }>()
const { t } = useI18n()
const toast = useToast()
const { run, userErrors, fault } = useAction(CreateRedirectMutation)
const form = reactive({ from: props.from, to: '' })
const fields = useTemplateRef('fields')

const isAtField = ({ code, field }: UserError) => code === 'VALIDATION_FAILED' && String(field) in form
const atFields = computed(() => userErrors.value.filter(isAtField))

async function create() {
  // A pasted URL of the old shop stands for its path.
  if (!(await run({ from: form.from.trim().replace(/^https?:\/\/[^/]+/i, ''), to: form.to.trim() }))) return
  Object.assign(form, { from: '', to: '' })
  toast.add({ title: t('consoleRedirects.created'), icon: 'i-lucide-check' })
  emit('created')
}

function startFrom(path: string) {
  form.from = path
  fields.value?.querySelector<HTMLElement>('[name=to]')?.focus()
}

defineExpose({ startFrom })
</script>

<template>
  <FieldForm
    :state="form"
    domain="consoleRedirects"
    :errors="atFields"
    class="rounded-md border border-default p-4"
    @submit="create"
  >
    <div ref="fields" class="grid items-start gap-3 md:grid-cols-[1fr_1fr_auto]">
      <TextField
        v-model="form.from"
        name="from"
        :label="$t('consoleRedirects.from')"
        :placeholder="$t('consoleRedirects.example')"
        autocapitalize="off"
        spellcheck="false"
      />
      <LinkPicker v-model="form.to" name="to" :label="$t('consoleRedirects.to')" />
      <UButton type="submit" size="lg" class="justify-center md:mt-6">{{ $t('consoleRedirects.create') }}</UButton>
    </div>
    <ActionErrors domain="console" :errors="userErrors.filter((error) => !isAtField(error))" :fault="fault" />
  </FieldForm>
</template>
