<script setup lang="ts">
import { computed, reactive } from 'vue'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import FieldValueControl from '../fields/FieldValueControl.vue'
import { useFieldDefinitions } from '../fields/useFieldDefinitions'
import { useFreshQuery } from '../parts/data/useFreshQuery'
import { UpdateProductGroupMutation, VariantMetadataQuery } from './documents'
import FoldedSection from './FoldedSection.vue'
import { useFormPart } from './useFormParts'

/** Sets custom fields for all variants. It saves only the changed ones, so that variants keep their own values of the others. */
const props = defineProps<{ groupId?: string }>()
const { definitions } = useFieldDefinitions('PRODUCT')
const { run, userErrors, fault } = useAction(UpdateProductGroupMutation)
const { data, error, refresh } = useFreshQuery({
  query: VariantMetadataQuery,
  variables: computed(() => ({ id: props.groupId ?? '' })),
  pause: computed(() => !props.groupId || definitions.value.length === 0),
})

/** The value that all variants have; undefined if they differ. */
function saved(key: string) {
  const values = data.value?.productGroup?.variants.map(
    ({ metadata }) => metadata.find((entry) => entry.key === key)?.value ?? '',
  )
  return new Set(values).size > 1 ? undefined : (values?.[0] ?? '')
}
const edits = reactive(new Map<string, string>())
const changes = computed(() => [...edits].filter(([key, value]) => value !== saved(key)))
const filled = computed(() => definitions.value.filter(({ key }) => (edits.get(key) ?? saved(key)) !== ''))

useFormPart({
  title: 'consoleProducts.customFields.title',
  changeCount: () => changes.value.length,
  async save({ groupId }) {
    const sent = changes.value
    if (!(await run({ id: groupId, metadata: sent.map(([key, value]) => ({ key, value: value.trim() || null })) })))
      return
    await refresh()
    for (const [key, value] of sent) if (edits.get(key) === value) edits.delete(key)
  },
  discard: () => edits.clear(),
})
</script>

<template>
  <FoldedSection
    v-if="definitions.length > 0"
    :title="$t('consoleProducts.customFields.title')"
    :summary="filled.map(({ label }) => label).join(', ')"
  >
    <template v-if="!groupId || data?.productGroup || edits.size > 0">
      <FieldValueControl
        v-for="field in definitions"
        :key="field.key"
        :field="field"
        :model-value="edits.get(field.key) ?? saved(field.key) ?? ''"
        :hint="saved(field.key) === undefined ? $t('consoleProducts.customFields.mixed') : undefined"
        @update:model-value="edits.set(field.key, $event)"
      />
      <ActionErrors domain="console" :errors="userErrors" :fault="fault" />
    </template>
    <FaultNotice v-else-if="error" :fault="error" @retry="refresh" />
  </FoldedSection>
</template>
