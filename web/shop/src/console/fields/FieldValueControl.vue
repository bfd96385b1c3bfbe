<script setup lang="ts">
import { computed } from 'vue'
import { useSession } from '@/account/useSession'
import FieldControl from '@/fields/FieldControl.vue'
import { fieldProblem, fieldText } from '@/fields/fieldValue'
import type { Field } from '@/fields/fieldValue'
import { PageTableQuery } from '../pages/documents'
import { useFreshQuery } from '../parts/data/useFreshQuery'
import DescriptionField from '../products/DescriptionField.vue'
import { isBasicHtml } from './basicHtml'

/** The staff's control for a custom field, which they may always leave empty. */
const props = defineProps<{ field: Field; error?: string; hint?: string }>()
const value = defineModel<string>({ default: '' })
const { can } = useSession()
const { data } = useFreshQuery({ query: PageTableQuery, pause: props.field.type !== 'PAGE' })

const control = computed<Field>(() => {
  const field = { ...props.field, required: false }
  const [pages, choices] = [data.value?.pages ?? [], ['true', 'false']]
  if (field.type === 'PAGE')
    return { ...field, choices: pages.map(({ slug }) => slug), choiceLabels: pages.map(({ title }) => title) }
  if (field.type === 'BOOLEAN')
    return { ...field, type: 'CHOICE', choices, choiceLabels: choices.map((choice) => fieldText('BOOLEAN', choice)) }
  return field
})
const problem = computed(() => props.error ?? fieldProblem(control.value, value.value))
const html = computed(() => ({ format: 'html' as const, text: value.value }))
// Not reactive, so that typing in the source view does not switch to the preview.
const saved = isBasicHtml(value.value) ? html.value : undefined
</script>

<template>
  <DescriptionField
    v-if="field.type === 'RICH_TEXT' && can('CATALOGUE_WRITE')"
    :model-value="html"
    :saved="saved"
    :name="`fields.${field.key}`"
    :label="field.label"
    :error="problem"
    :help="hint"
    always-formatted
    @update:model-value="value = $event.text"
  />
  <FieldControl v-else v-model="value" :field="control" :error="problem" :hint="hint" />
</template>
