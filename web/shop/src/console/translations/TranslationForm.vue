<script setup lang="ts">
import { computed, onBeforeUnmount, ref, shallowRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import type { UserError } from '@/graphql/errors'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import SaveBar from '../parts/forms/SaveBar.vue'
import { SetTranslationMutation } from './documents'
import type { Translation } from './documents'
import TranslationRow from './TranslationRow.vue'

/** The texts of one object. After saving, it stays in a list whose filter it no longer passes. */
const props = defineProps<{ translation: Translation; from: string; readonly: boolean }>()
const emit = defineEmits<{ dirty: [isDirty: boolean] }>()
const { t } = useI18n()
const { run, pending, userErrors, fault } = useAction(SetTranslationMutation)

const fields = shallowRef(props.translation.fields)
watch(
  () => props.translation.fields,
  (read) => (fields.value = read),
)

const edits = ref<Record<string, string | undefined>>({})
const changes = computed(() =>
  Object.entries(edits.value).flatMap(([key, text]) => (text === undefined ? [] : [{ key, text }])),
)
const sent = shallowRef(changes.value)
watch(changes, ({ length }) => emit('dirty', length > 0))
onBeforeUnmount(() => emit('dirty', false))

const title = computed(() => {
  const { kind, objectId, title } = props.translation
  if (kind === 'MENU') return t(`consoleTranslations.names.${title}`)
  if (objectId.startsWith('sections:@')) return t(`consoleStorefront.shared.${objectId.split('@')[1]}`)
  return objectId === 'sections'
    ? t('consoleTranslations.names.home')
    : title || t('consoleTranslations.names.standard')
})
const keyOf = ({ field }: UserError) => sent.value[Number(field?.[1])]?.key

async function save() {
  if (pending.value) return
  sent.value = changes.value
  const saved = await run({ id: props.translation.objectId, language: props.translation.language, fields: sent.value })
  if (!saved?.translation) return
  fields.value = saved.translation.fields
  for (const { key, text } of sent.value) if (edits.value[key] === text) edits.value[key] = undefined
}
</script>

<template>
  <form :aria-label="title" class="space-y-3 py-5" @submit.prevent="save">
    <h2 class="font-semibold wrap-anywhere text-highlighted">{{ title }}</h2>
    <TranslationRow
      v-for="field in fields"
      :key="field.key"
      v-model="edits[field.key]"
      :field="field"
      :from="from"
      :to="translation.language"
      :readonly="readonly"
      :error="userErrors.find((error) => keyOf(error) === field.key)?.message"
    />
    <ActionErrors domain="console" :errors="userErrors.filter((error) => !keyOf(error))" :fault="fault" />
    <SaveBar
      v-if="changes.length > 0 || sent.length > 0"
      :change-count="changes.length"
      :pending="pending"
      class="md:ml-[50%] md:pl-3"
      @discard="edits = {}"
    />
  </form>
</template>
