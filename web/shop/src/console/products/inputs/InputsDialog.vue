<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAction } from '@/graphql/useAction'
import SelectField from '@/ui/SelectField.vue'
import ActionDialog from '../../parts/dialogs/ActionDialog.vue'
import IconButton from '../../parts/lists/IconButton.vue'
import { SetInputsMutation } from './documents'
import { inputOf, rowOf } from './inputForm'
import type { Input } from './inputForm'

/** Edits all inputs of a product. Those of a gift card are `free`. */
const props = defineProps<{ groupId: string; inputs: readonly Partial<Input>[]; currency: string; free?: boolean }>()
const emit = defineEmits<{ saved: []; close: [] }>()
const { t, locale } = useI18n()
const { run, pending, userErrors, fault } = useAction(SetInputsMutation)
const text = (name: string) => t(`consoleProducts.inputs.${name}`, { currency: props.currency })
const types = ['TEXT', 'NUMBER', 'BOOLEAN', 'DATE', 'CHOICE'].map((value) => ({ value, text: text(`types.${value}`) }))
const rows = ref(props.inputs.map((input) => rowOf(input, locale.value)))
const parsed = computed(() => rows.value.map((row) => inputOf(row, props.currency)))
const isRepeated = (index: number) =>
  parsed.value.slice(0, index).some(({ key }) => key && key === parsed.value[index]?.key)
const isInvalid = computed(() =>
  parsed.value.some((input, index) => Object.values(input).includes(null) || isRepeated(index)),
)

async function save() {
  if (!(await run({ groupId: props.groupId, inputs: parsed.value }))) return
  emit('saved')
  emit('close')
}
</script>

<template>
  <ActionDialog
    open
    :title="text('title')"
    :text="text('help')"
    :confirm="$t('console.save')"
    :disabled="isInvalid"
    :pending="pending"
    :errors="userErrors"
    :fault="fault"
    @update:open="emit('close')"
    @confirm="save"
  >
    <div
      v-for="(row, index) in rows"
      :key="index"
      role="group"
      :aria-label="row.label || text('add')"
      class="grid grid-cols-2 gap-3 rounded border border-default p-3"
    >
      <UFormField :label="text('label')" :error="isRepeated(index) && text('repeated')">
        <UInput v-model="row.label" required maxlength="100" class="w-full" />
      </UFormField>
      <SelectField v-model="row.type" :label="text('type')" :options="types" />
      <UFormField
        v-if="row.type === 'TEXT'"
        :label="text('maxLength')"
        :error="parsed[index]?.maxLength === null && text('invalidLength')"
      >
        <UInput v-model="row.maxLength" inputmode="numeric" class="w-full" />
      </UFormField>
      <UFormField
        v-for="bound in row.type === 'NUMBER' ? (['min', 'max'] as const) : []"
        :key="bound"
        :label="text(bound)"
      >
        <UInput v-model="row[bound]" pattern="-?\d+([.,]\d+)?" class="w-full" />
      </UFormField>
      <UFormField v-if="row.type === 'CHOICE'" :label="text('choices')">
        <UTextarea v-model="row.choices" required class="w-full" />
      </UFormField>
      <UFormField
        v-if="!free"
        :label="text('surcharge')"
        :error="parsed[index]?.surcharge === null && text('invalidSurcharge')"
      >
        <UInput v-model="row.surcharge" inputmode="decimal" class="w-full" />
      </UFormField>
      <div class="col-span-2 flex items-center">
        <UCheckbox v-model="row.required" :label="text('required')" class="grow" />
        <IconButton
          v-if="index > 0"
          icon="i-lucide-arrow-up"
          :label="text('up')"
          @click="rows.splice(index - 1, 0, ...rows.splice(index, 1))"
        />
        <IconButton icon="i-lucide-trash-2" :label="text('remove')" @click="rows.splice(index, 1)" />
      </div>
    </div>
    <UButton
      color="neutral"
      variant="outline"
      icon="i-lucide-plus"
      :disabled="rows.length >= 20"
      @click="rows.push(rowOf({}, locale))"
    >
      {{ text('add') }}
    </UButton>
  </ActionDialog>
</template>
