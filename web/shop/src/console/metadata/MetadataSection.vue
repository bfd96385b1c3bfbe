<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useSession } from '@/account/useSession'
import { fieldProblem, fieldText } from '@/fields/fieldValue'
import FaultNotice from '@/ui/FaultNotice.vue'
import MetadataList from '@/ui/MetadataList.vue'
import type { MetadataItem } from '@/ui/metadata'
import { useFieldDefinitions } from '../fields/useFieldDefinitions'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import MetadataDialog from './MetadataDialog.vue'
import { LISTS } from './metadataForm'
import { useMetadata } from './useMetadata'
import type { Owner } from './useMetadata'

/** The public and private metadata of an order or customer. `readonly` withholds the editor despite the permission. */
const props = defineProps<{ id: string; owner: Exclude<Owner, 'product'>; readonly?: boolean }>()
const emit = defineEmits<{ saved: [] }>()

const WRITE_PERMISSIONS = {
  order: 'ORDERS_WRITE',
  customer: 'CUSTOMERS_WRITE',
  record: 'CUSTOMERS_WRITE',
} as const
const FIELD_OWNERS = { order: 'ORDER', customer: 'CUSTOMER', record: 'CUSTOMER' } as const

const { t } = useI18n()
const { definitions } = useFieldDefinitions(FIELD_OWNERS[props.owner])
const { can } = useSession()
const { lists, error, fetching, refresh } = useMetadata(props.owner, () => props.id)
const filled = computed(() => LISTS.filter((list) => lists.value?.[list].length))
const isEditing = ref(false)
const mayEdit = computed(() => lists.value && !props.readonly && can(WRITE_PERMISSIONS[props.owner]))
/** Without entries or custom fields, only a link remains. */
const isUnused = computed(() => filled.value.length === 0 && definitions.value.length === 0)

function labelled({ key, value }: MetadataItem) {
  const field = definitions.value.find((definition) => definition.key === key)
  if (!field) return { key, value }
  return {
    key: field.label,
    value: fieldProblem({ ...field, required: false }, value)
      ? t('consoleFields.invalid', { value })
      : fieldText(field.type, value),
  }
}

function onSaved() {
  // The mutation returns the account, not the record.
  if (props.owner === 'record') refresh()
  emit('saved')
}
</script>

<template>
  <section v-if="!isUnused || mayEdit || error" class="min-w-0">
    <button
      v-if="isUnused && mayEdit"
      type="button"
      class="py-1 text-sm text-muted underline hover:text-primary"
      @click="isEditing = true"
    >
      {{ $t('consoleMetadata.addFirst') }}
    </button>
    <SectionHead v-else :title="$t(definitions.length > 0 ? 'consoleFields.section' : 'consoleMetadata.title')">
      <SecondaryButton v-if="mayEdit" size="sm" @click="isEditing = true">
        {{ $t('consoleMetadata.edit') }}
      </SecondaryButton>
    </SectionHead>
    <div v-if="lists && !isUnused" class="space-y-3 text-sm">
      <div v-for="list in filled" :key="list">
        <h3 class="font-medium text-highlighted">{{ $t(`consoleMetadata.lists.${list}`) }}</h3>
        <MetadataList :entries="lists[list].map(labelled)" />
      </div>
      <p v-if="filled.length === 0" class="text-muted">{{ $t('consoleMetadata.none') }}</p>
    </div>
    <FaultNotice v-else-if="error && !lists" :fault="error" @retry="refresh" />
    <LoadingLines v-else-if="fetching && !lists" :count="1" />
    <MetadataDialog
      v-if="isEditing && lists"
      :id="id"
      :owner="owner"
      :lists="lists"
      :definitions="definitions"
      @done="onSaved"
      @close="isEditing = false"
    />
  </section>
</template>
