<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import ActionErrors from '@/ui/ActionErrors.vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useFieldDefinitions } from '../fields/useFieldDefinitions'
import MetadataFields from '../metadata/MetadataFields.vue'
import { changesIn, formOf, LISTS, problemOf, rowsOf } from '../metadata/metadataForm'
import { useMetadata, useMetadataUpdate } from '../metadata/useMetadata'
import FoldedSection from './FoldedSection.vue'
import { useFormPart } from './useFormParts'

/** The custom fields and metadata of the variant `id`. */
const props = defineProps<{ id: string }>()
const { definitions } = useFieldDefinitions('PRODUCT')
const { lists, error, refresh } = useMetadata('product', () => props.id)
const { save, reset, userErrors, fault } = useMetadataUpdate('product')

/** The lists that the edits started from: a key that arrives later must not count as removed. */
const saved = shallowRef<NonNullable<typeof lists.value>>({ metadata: [], privateMetadata: [] })
const form = ref(formOf(saved.value, []))
const changes = computed(() => changesIn(form.value, saved.value))
const changeCount = () => LISTS.flatMap((list) => changes.value[list]).length
const title = computed(() => (definitions.value.length > 0 ? 'consoleFields.section' : 'consoleMetadata.title'))
const summary = computed(() =>
  [
    ...form.value.fields.flatMap(({ field, value }) => (value ? field.label : [])),
    ...LISTS.flatMap((list) => form.value[list].map(({ key }) => key)),
  ].join(', '),
)

function discard() {
  saved.value = lists.value ?? saved.value
  form.value = formOf(saved.value, definitions.value)
  reset()
}
watch(
  () => JSON.stringify([lists.value, definitions.value]),
  () => changeCount() === 0 && discard(),
  { immediate: true },
)

useFormPart({
  get title() {
    return title.value
  },
  changeCount,
  isInvalid: () => LISTS.some((list) => problemOf(form.value[list])),
  async save() {
    const copy = (list: (typeof LISTS)[number]) => rowsOf(form.value, list).map((row) => ({ ...row }))
    const sent = { metadata: copy('metadata'), privateMetadata: copy('privateMetadata') }
    if (await save(props.id, changes.value)) saved.value = sent
  },
  discard,
})
</script>

<template>
  <FoldedSection :title="$t(title)" :summary="summary">
    <MetadataFields v-if="lists" v-model="form" owner="product" />
    <FaultNotice v-else-if="error" :fault="error" @retry="refresh" />
    <ActionErrors domain="console" :errors="userErrors" :fault="fault" />
  </FoldedSection>
</template>
