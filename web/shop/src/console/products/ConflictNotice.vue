<script setup lang="ts">
import { computed, onMounted, useTemplateRef } from 'vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import { conflictOf, formOf, mergeOnto } from './productForm'
import type { Field, Product, ProductForm, Scope } from './productForm'
import { useFieldTexts } from './useFieldTexts'
import { useCategoryTree, useProduct } from './useProducts'

/** Shows what someone else saved first, and offers to keep or discard this form's changes. */
const props = defineProps<{ id: string; scope: Scope; form: ProductForm; original: ProductForm }>()
const emit = defineEmits<{ adopt: [newer: Product, form: ProductForm] }>()
const { textsOf } = useFieldTexts()
const { pathOf } = useCategoryTree()
const { product, isOld, error, refresh } = useProduct(() => props.id)

// The cached product is the version that this form started from.
const newer = computed(() => (isOld.value ? null : product.value))
const theirs = computed(() => newer.value && formOf(newer.value, props.scope))
const conflict = computed(() => theirs.value && conflictOf(props.form, props.original, theirs.value))

const notice = useTemplateRef('notice')
onMounted(() => notice.value?.scrollIntoView({ block: 'center' }))

const MAX_SHOWN_LENGTH = 200

function shown(form: ProductForm, field: Field): string {
  const text = (field === 'categoryIds' ? form.categoryIds.map(pathOf).join(', ') : textsOf(form)[field]) || '–'
  return text.length > MAX_SHOWN_LENGTH ? `${text.slice(0, MAX_SHOWN_LENGTH)}…` : text
}

const take = (next: 'theirs' | 'both') => {
  if (!newer.value || !theirs.value) return
  emit('adopt', newer.value, next === 'theirs' ? theirs.value : mergeOnto(props.form, props.original, theirs.value))
}
</script>

<template>
  <FaultNotice v-if="error" :fault="error" @retry="refresh" />
  <div v-else ref="notice" role="alert" class="rounded-md border border-warning p-5">
    <p class="flex items-center gap-2 font-semibold text-highlighted">
      <UIcon name="i-lucide-git-merge" class="size-5 shrink-0 text-warning" />
      {{ $t('consoleProducts.conflict.title') }}
    </p>
    <template v-if="conflict && theirs">
      <p class="mt-1.5 text-sm text-toned">
        {{ $t(conflict.both.length > 0 ? 'consoleProducts.conflict.both' : 'consoleProducts.conflict.apart') }}
      </p>
      <dl class="mt-3 grid grid-cols-[auto_1fr] gap-x-5 gap-y-1.5 text-sm">
        <template v-for="field in conflict.theirs" :key="field">
          <dt class="text-muted">{{ $t(`consoleProducts.fields.${field}`) }}</dt>
          <dd class="[overflow-wrap:anywhere]">
            <s class="text-muted">{{ shown(original, field) }}</s>
            {{ shown(theirs, field) }}
            <span v-if="conflict.both.includes(field)" class="ml-2 font-medium text-warning">
              {{ $t('consoleProducts.conflict.yours', { value: shown(form, field) }) }}
            </span>
          </dd>
        </template>
      </dl>
      <div class="mt-4 flex flex-wrap gap-2">
        <UButton size="sm" @click="take('both')">{{ $t('consoleProducts.conflict.merge') }}</UButton>
        <SecondaryButton size="sm" @click="take('theirs')">
          {{ $t('consoleProducts.conflict.theirs') }}
        </SecondaryButton>
      </div>
    </template>
    <USkeleton v-else class="mt-3 h-12 w-full" />
  </div>
</template>
