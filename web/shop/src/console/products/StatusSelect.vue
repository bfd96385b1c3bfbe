<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import SelectField from '@/ui/SelectField.vue'
import type { Status } from './productForm'

/** "Partly active" can be kept, but not chosen. */
const props = defineProps<{ saved?: Status }>()
const status = defineModel<Status>({ required: true })
const { t } = useI18n()

const options = computed(() =>
  ['active', 'draft', ...(props.saved === 'mixed' ? ['mixed'] : [])].map((value) => ({
    value,
    text: t(`consoleProducts.statuses.${value}`),
  })),
)
</script>

<template>
  <div>
    <SelectField
      :model-value="status"
      :label="$t('consoleProducts.fields.status')"
      :options="options"
      @update:model-value="status = $event as Status"
    />
    <p class="mt-2 text-sm text-muted">{{ $t(`consoleProducts.statusHelp.${status}`) }}</p>
  </div>
</template>
