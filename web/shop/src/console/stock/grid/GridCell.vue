<script setup lang="ts">
import { computed, ref, useId } from 'vue'
import { useFormat } from '@/ui/useFormat'
import UnitsInput from '../UnitsInput.vue'
import { isField } from './cells'
import type { Row } from './cells'
import type { Grid } from './useGrid'

/** An editable cell, with its error or else the value that it replaces. `field` is the key of its edit. */
const props = defineProps<{ grid: Grid; variant: Row; field: string; header: string }>()
const { edits, messageOf } = props.grid
const { currencySymbol } = useFormat()
const noteId = useId()
/** Half a value is no error yet. */
const isTyping = ref(false)

const edit = computed(() => edits.editOf(props.variant, props.field))
const message = computed(() => (edit.value && !isTyping.value ? messageOf(edit.value) : undefined))
const isMoney = computed(() => ['price', 'compareAtPrice', 'cost'].includes(props.field))

function type(text: string) {
  isTyping.value = true
  edits.enter(props.variant, props.field, text)
}
</script>

<template>
  <div class="relative ml-auto" :class="field === 'barcode' ? 'w-40' : isField(field) ? 'w-28' : 'w-20'">
    <span v-if="isMoney" aria-hidden="true" class="pointer-events-none absolute top-2 left-2 text-toned">
      {{ currencySymbol(variant.price.currencyCode) }}
    </span>
    <UnitsInput
      :model-value="edits.textAt(variant, field)"
      :name="field"
      :label="`${header}: ${variant.name}`"
      :invalid="Boolean(message)"
      :inputmode="isMoney ? 'decimal' : ['barcode', 'originCountry'].includes(field) ? 'text' : 'numeric'"
      :aria-describedby="edit && noteId"
      class="w-full!"
      :class="{ 'font-semibold ring ring-primary': edit && !message }"
      @update:model-value="type"
      @blur="isTyping = false"
    />
    <p v-if="edit" :id="noteId" class="mt-0.5 text-xs wrap-anywhere" :class="message ? 'text-error' : 'text-toned'">
      {{ message ?? $t('consoleStock.count.was', { n: edit.seen || '–' }) }}
    </p>
  </div>
</template>
