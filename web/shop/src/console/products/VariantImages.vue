<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import SelectField from '@/ui/SelectField.vue'
import { UpdateProductMutation } from './documents'
import FoldedSection from './FoldedSection.vue'
import type { Group } from './productForm'
import { useFormPart } from './useFormParts'
import type { VariantRow } from './useProducts'
import VariantImageField from './VariantImageField.vue'

/** Chooses the images of all variants at once: one for each value of an option. */
const props = defineProps<{
  group: Group
  variants: readonly VariantRow[]
  gallery: readonly string[]
  reload: () => unknown
}>()
const { run, reset, userErrors, fault } = useAction(UpdateProductMutation)

const options = computed(() => props.group.options.map(({ name }) => ({ value: name, text: name })))
const wanted = ref('')
const option = computed(
  () => (options.value.find(({ value }) => value === wanted.value) ?? options.value[0])?.value ?? '',
)
/** The unsaved images, by variant. */
const chosen = reactive(new Map<string, string>())
const imageOf = ({ id, imageUrl }: VariantRow) => chosen.get(id) ?? imageUrl ?? ''
const rows = computed(() =>
  props.group.options
    .find(({ name }) => name === option.value)
    ?.values.map((value) => {
      const variants = props.variants.filter((variant) =>
        variant.options.some((own) => own.name === option.value && own.value === value),
      )
      const [image, ...others] = new Set(variants.map(imageOf))
      return {
        value,
        image: others.length > 0 ? undefined : image,
        choose: (url = '') => variants.forEach(({ id }) => chosen.set(id, url)),
      }
    }),
)

const changed = computed(() => props.variants.filter((variant) => imageOf(variant) !== (variant.imageUrl ?? '')))
const imageCount = computed(() => new Set(props.variants.flatMap((variant) => imageOf(variant) || [])).size)

useFormPart({
  title: 'consoleProducts.variants.images',
  changeCount: () => changed.value.length,
  async save() {
    const sent: string[] = []
    for (const variant of changed.value) {
      if (!(await run({ id: variant.id, imageUrl: imageOf(variant) || null }))) break
      sent.push(variant.id)
    }
    await props.reload()
    for (const id of sent) chosen.delete(id)
  },
  discard() {
    chosen.clear()
    reset()
  },
})
</script>

<template>
  <FoldedSection
    v-slot="{ isOpen }"
    minor
    :title="$t('consoleProducts.variants.images')"
    :summary="imageCount > 0 ? $t('consoleProducts.images.count', imageCount) : undefined"
  >
    <p class="text-sm text-muted">{{ $t('consoleProducts.variants.assignImagesText') }}</p>
    <SelectField
      v-if="options.length > 1"
      :model-value="option"
      :label="$t('consoleProducts.variants.imagesBy')"
      :options="options"
      @update:model-value="wanted = $event"
    />
    <VariantImageField
      v-for="row in isOpen ? rows : []"
      :key="row.value"
      :model-value="row.image"
      :label="row.value"
      :gallery="gallery"
      @update:model-value="row.choose"
    />
    <ActionErrors domain="console" :errors="userErrors" :fault="fault" />
  </FoldedSection>
</template>
