<script setup lang="ts">
import { useQuery } from '@urql/vue'
import { computed, reactive } from 'vue'
import { useI18n } from 'vue-i18n'
import { onBeforeRouteLeave } from 'vue-router'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import FieldValueControl from '../fields/FieldValueControl.vue'
import { useFieldDefinitions } from '../fields/useFieldDefinitions'
import ReadOnlyUnless from '../parts/access/ReadOnlyUnless.vue'
import { UpdateProductGroupMutation, VariantMetadataQuery } from './documents'
import FormSection from './FormSection.vue'

/** Sets custom fields for all variants. It saves only the changed ones, so that variants keep their own values of the others. */
const props = defineProps<{ groupId: string }>()
const emit = defineEmits<{ saved: [] }>()
const { t } = useI18n()
const toast = useToast()
const { definitions } = useFieldDefinitions('PRODUCT')
const { run, pending, userErrors, fault } = useAction(UpdateProductGroupMutation)
const { data, error, executeQuery } = useQuery({
  query: VariantMetadataQuery,
  variables: computed(() => ({ id: props.groupId })),
  pause: computed(() => definitions.value.length === 0),
  requestPolicy: 'cache-and-network',
})
const reload = () => executeQuery({ requestPolicy: 'network-only' })

/** The value that all variants have; undefined if they differ. */
function saved(key: string) {
  const values = data.value?.productGroup?.variants.map(
    ({ metadata }) => metadata.find((entry) => entry.key === key)?.value ?? '',
  )
  return new Set(values).size === 1 ? values?.[0] : undefined
}
const edits = reactive(new Map<string, string>())
const changes = computed(() => [...edits].filter(([key, value]) => value !== saved(key)))

async function save() {
  const sent = changes.value
  if (!(await run({ id: props.groupId, metadata: sent.map(([key, value]) => ({ key, value: value.trim() || null })) })))
    return
  await reload()
  for (const [key, value] of sent) if (edits.get(key) === value) edits.delete(key)
  toast.add({ title: t('consoleProducts.saved'), icon: 'i-lucide-check' })
  emit('saved')
}

onBeforeRouteLeave(() => changes.value.length === 0 || window.confirm(t('consoleProducts.leave')))
</script>

<template>
  <FormSection v-if="definitions.length > 0" :title="$t('consoleProducts.customFields.title')">
    <ReadOnlyUnless v-if="data?.productGroup" permission="CATALOGUE_WRITE">
      <form class="max-w-2xl space-y-4" novalidate @submit.prevent="save">
        <FieldValueControl
          v-for="field in definitions"
          :key="field.key"
          :field="field"
          :model-value="edits.get(field.key) ?? saved(field.key) ?? ''"
          :hint="saved(field.key) === undefined ? $t('consoleProducts.customFields.mixed') : undefined"
          @update:model-value="edits.set(field.key, $event)"
        />
        <ActionErrors domain="console" :errors="userErrors" :fault="fault" />
        <UButton v-if="changes.length > 0" type="submit" :loading="pending">
          {{ $t('consoleProducts.customFields.save') }}
        </UButton>
      </form>
    </ReadOnlyUnless>
    <FaultNotice v-else-if="error" :fault="error" @retry="reload" />
  </FormSection>
</template>
