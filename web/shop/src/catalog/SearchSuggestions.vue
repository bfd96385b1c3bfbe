<script lang="ts">
/** A category or a product. */
export type Choice = { id: string } & (
  { department: NamedDepartment; product?: undefined } | { product: ProductSummary; department?: undefined }
)
</script>

<script setup lang="ts">
import ProductImage from '@/ui/ProductImage.vue'
import CardPrice from './CardPrice.vue'
import type { NamedDepartment } from './namedDepartments'
import type { ProductSummary } from './useCatalog'
import { useCatalogLanguage } from './useCatalogLanguage'
import { useDepartmentText } from './useDepartmentText'

/** Suggestions below the search field. The field keeps the focus and names the highlighted one. */
defineProps<{ choices: readonly Choice[]; at: number; optionId: (index: number) => string }>()
defineEmits<{ choose: [choice: Choice] }>()
const catalogLanguage = useCatalogLanguage()
const { departmentText, departmentLang } = useDepartmentText()
</script>

<template>
  <ul
    role="listbox"
    :aria-label="$t('catalog.suggestions.label')"
    class="absolute inset-x-0 top-full z-40 mt-2 overflow-hidden rounded-md border border-default bg-default py-1 shadow-lg"
  >
    <li
      v-for="(choice, index) in choices"
      :id="optionId(index)"
      :key="choice.id"
      role="option"
      :aria-selected="index === at"
      class="flex cursor-pointer items-center gap-3 px-3 py-2 hover:bg-elevated"
      :class="{ 'bg-elevated': index === at }"
      @pointerdown.prevent
      @click="$emit('choose', choice)"
    >
      <template v-if="choice.product">
        <ProductImage :src="choice.product.imageUrl" class="size-11 shrink-0 rounded-sm" />
        <span class="min-w-0">
          <span :lang="catalogLanguage" class="block truncate font-medium text-highlighted">
            {{ choice.product.group?.name }}
          </span>
          <span :lang="departmentLang(choice.product.category?.name)" class="block truncate text-sm text-muted">
            {{ departmentText(choice.product.category?.name) }}
          </span>
        </span>
        <CardPrice :product="choice.product" class="ml-auto shrink-0 text-sm text-toned" />
      </template>
      <template v-else>
        <span class="text-muted">{{ $t('catalog.list.category') }}</span>
        <span :lang="departmentLang(choice.department.name)" class="truncate font-medium text-highlighted">
          {{ choice.department.label }}
        </span>
      </template>
    </li>
  </ul>
</template>
