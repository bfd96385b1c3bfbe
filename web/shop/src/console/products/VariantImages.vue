<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import SelectField from '@/ui/SelectField.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { UpdateProductMutation } from './documents'
import type { Group } from './productForm'
import type { VariantRow } from './useProducts'
import VariantImageField from './VariantImageField.vue'

/** Chooses the images of all variants at once: one for each value of an option. */
const props = defineProps<{ group: Group; variants: readonly VariantRow[] }>()
const action = useAction(UpdateProductMutation)

const options = computed(() => props.group.options.map(({ name }) => ({ value: name, text: name })))
const option = ref(options.value[0]?.value ?? '')
/** The unsaved images, by variant. */
const chosen = reactive(new Map<string, string>())
const rows = computed(() =>
  props.group.options
    .find(({ name }) => name === option.value)
    ?.values.map((value) => {
      const variants = props.variants.filter((variant) =>
        variant.options.some((own) => own.name === option.value && own.value === value),
      )
      const [image, ...others] = new Set(variants.map(({ id, imageUrl }) => chosen.get(id) ?? imageUrl ?? ''))
      return {
        value,
        image: others.length > 0 ? undefined : image,
        choose: (url = '') => variants.forEach(({ id }) => chosen.set(id, url)),
      }
    }),
)

async function save() {
  for (const [id, url] of chosen) if (!(await action.run({ id, imageUrl: url || null }))) return false
  return true
}
</script>

<template>
  <FormDialog
    width="2xl"
    :title="$t('consoleProducts.variants.assignImages')"
    :text="$t('consoleProducts.variants.assignImagesText')"
    :confirm="$t('console.save')"
    uninterruptible
    :action="action"
    :submit="save"
  >
    <SelectField
      v-if="options.length > 1"
      v-model="option"
      :label="$t('consoleProducts.variants.imagesBy')"
      :options="options"
    />
    <VariantImageField
      v-for="row in rows"
      :key="row.value"
      :model-value="row.image"
      :label="row.value"
      :gallery="group.images"
      @update:model-value="row.choose"
    />
  </FormDialog>
</template>
