<script setup lang="ts">
import { ref } from 'vue'
import { useSession } from '@/account/useSession'
import { useAction } from '@/graphql/useAction'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import { useLongRead } from '../parts/data/useLongRead'
import { useReading } from '../parts/data/useReading'
import ExportStatus from '../parts/files/ExportStatus.vue'
import SelectionBar from '../parts/lists/SelectionBar.vue'
import TagsDialog from '../parts/lists/TagsDialog.vue'
import { TagCustomersMutation } from './documents'
import { pageOf, useCustomerExport } from './useCustomerExport'
import type { CustomerFilter } from './useCustomerExport'

/** The actions on the selected customers. */
const props = defineProps<{ filter: CustomerFilter; hasPages: boolean }>()
const emit = defineEmits<{ tagged: [] }>()
const chosen = defineModel<readonly string[]>({ required: true })
const { can } = useSession()
const read = useReading()
const reading = useLongRead()
const { job, exportSelected } = useCustomerExport()
const tagging = useAction(TagCustomersMutation)
const isTagging = ref(false)
const matching = (after: string | null) => pageOf(read, props.filter, after)
</script>

<template>
  <SelectionBar v-model="chosen" :reading :matching="hasPages ? matching : undefined">
    <ExportStatus :job class="mb-0!" />
    <SecondaryButton v-if="can('CUSTOMERS_WRITE')" size="sm" @click="isTagging = true">
      {{ $t('consoleOrders.tags.edit') }}
    </SecondaryButton>
    <SecondaryButton size="sm" @click="exportSelected(chosen)">
      {{ $t('consoleCustomers.bulk.export') }}
    </SecondaryButton>
    <TagsDialog
      v-if="isTagging"
      :ids="chosen"
      :title="$t('consoleCustomers.bulk.tags', chosen.length)"
      :text="$t('consoleCustomers.bulk.tagsText')"
      :action="tagging"
      :tag="(customerIds, changes) => tagging.run({ customerIds, ...changes })"
      @tried="emit('tagged')"
      @close="isTagging = false"
    />
  </SelectionBar>
</template>
