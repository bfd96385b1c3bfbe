<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import QuietButton from '../parts/buttons/QuietButton.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { UpdateProductGroupMutation } from './documents'
import type { Group } from './productForm'
import { useProductRules } from './useProductRules'
import type { VariantRow } from './useProducts'
import { editedOptionProblems, keepsVariantsDistinct, MAX_OPTIONS, toOptionsInput } from './variants'
import type { EditedOption } from './variants'

/** Adds, renames, reorders and removes the options of all variants. */
const props = defineProps<{ group: Group; variants: readonly VariantRow[] }>()
const emit = defineEmits<{ outdated: [] }>()
const translate = useProductRules()
const action = useAction(UpdateProductGroupMutation)

const expectedVersion = props.group.version
const options = ref<EditedOption[]>(props.group.options.map(({ name }) => ({ name, previousName: name, value: '' })))
const add = () => options.value.push({ name: '', previousName: null, value: '' })
if (options.value.length === 0) add()

const moveUp = (index: number) => options.value.splice(index - 1, 0, ...options.value.splice(index, 1))

const wasSubmitted = ref(false)
const problems = computed(() => translate(editedOptionProblems(options.value)))
const errorAt = (field: string) =>
  wasSubmitted.value ? problems.value.find(({ name }) => name === field)?.message : undefined
const areDistinct = computed(() => keepsVariantsDistinct(options.value, props.variants))

async function save() {
  wasSubmitted.value = true
  if (problems.value.length > 0) return
  const payload = await action.run({ id: props.group.id, expectedVersion, options: toOptionsInput(options.value) })
  if (action.userErrors.value.some(({ code }) => code === 'PRODUCT_CHANGED')) emit('outdated')
  return payload
}
</script>

<template>
  <FormDialog
    :title="$t('consoleProducts.options.edit')"
    :text="$t('consoleProducts.options.text')"
    :confirm="$t('console.save')"
    :success="$t('consoleProducts.saved')"
    :disabled="!areDistinct"
    :action="action"
    :submit="save"
  >
    <div v-for="(option, index) in options" :key="index" class="flex items-start gap-1">
      <div class="min-w-0 flex-1 space-y-2">
        <UFormField
          :label="$t('consoleProducts.options.name', { n: index + 1 })"
          :error="errorAt(`optionName${index}`)"
        >
          <UInput
            v-model="option.name"
            maxlength="255"
            class="w-full"
            autocomplete="off"
            :placeholder="$t('consoleProducts.options.nameHint')"
          />
        </UFormField>
        <UFormField
          v-if="option.previousName === null"
          :label="$t('consoleProducts.options.existingValue', group.variantCount)"
          :error="errorAt(`optionValues${index}`)"
        >
          <UInput v-model="option.value" maxlength="255" class="w-full" autocomplete="off" />
        </UFormField>
      </div>
      <QuietButton
        v-if="options.length > 1"
        class="mt-6"
        icon="i-lucide-arrow-up"
        :disabled="index === 0"
        :aria-label="$t('consoleProducts.options.moveUp', { n: index + 1 })"
        @click="moveUp(index)"
      />
      <QuietButton
        class="mt-6"
        icon="i-lucide-trash-2"
        :aria-label="$t('consoleProducts.options.remove', { n: index + 1 })"
        @click="options.splice(index, 1)"
      />
    </div>
    <SecondaryButton v-if="options.length < MAX_OPTIONS" size="sm" icon="i-lucide-plus" @click="add">
      {{ $t('consoleProducts.options.addAnother') }}
    </SecondaryButton>
    <p v-if="!areDistinct" role="alert" class="text-sm text-error">{{ $t('consoleProducts.options.duplicates') }}</p>
  </FormDialog>
</template>
