import { computed, ref, watch } from 'vue'
import { useAction } from '@/graphql/useAction'
import { UpdateProductGroupMutation, UpdateProductMutation } from './documents'
import { changedFields, conflictOf, formOf, mergeOnto, toGroupInput, toUpdateInput, versionOf } from './productForm'
import type { Product, ProductForm, Scope } from './productForm'
import { placeErrors } from './useProductRules'

/** Keeps a form beside the version that it started from, and saves the difference if that version is still current. */
export function useProductEditor(product: () => Product, scope: Scope, reload: () => Promise<Product | null>) {
  const variantUpdate = useAction(UpdateProductMutation)
  const groupUpdate = useAction(UpdateProductGroupMutation)
  const { userErrors, fault } = scope === 'group' ? groupUpdate : variantUpdate

  const original = ref(formOf(product(), scope))
  const form = ref(formOf(product(), scope))
  const version = ref(versionOf(product(), scope))
  const pending = ref(false)
  const isConflict = computed(() => userErrors.value.some(({ code }) => code === 'PRODUCT_CHANGED'))

  /** Continues from a newer version, with `next` in the form. */
  function adopt(newer: Product, next: ProductForm) {
    original.value = formOf(newer, scope)
    version.value = versionOf(newer, scope)
    form.value = next
    userErrors.value = []
  }

  // Dialogs on the same page change the product, too. Fields changed on both sides are left to conflict on saving.
  watch(product, (newer) => {
    if (pending.value || isConflict.value || versionOf(newer, scope) < version.value) return
    const theirs = formOf(newer, scope)
    const conflict = conflictOf(form.value, original.value, theirs)
    if (conflict.theirs.length === 0) version.value = versionOf(newer, scope)
    else if (conflict.both.length === 0) adopt(newer, mergeOnto(form.value, original.value, theirs))
  })

  /** Returns whether the changes were saved. */
  async function save() {
    if (pending.value) return false
    pending.value = true
    try {
      const sent: ProductForm = JSON.parse(JSON.stringify(form.value))
      const isSaved =
        scope === 'group'
          ? await groupUpdate.run(toGroupInput(product().group.id, sent, original.value, version.value))
          : await variantUpdate.run(toUpdateInput(product().id, sent, original.value, version.value))
      if (!isSaved) return false
      const saved = await reload()
      // Keeps what was typed while the request was under way.
      if (saved) adopt(saved, mergeOnto(form.value, sent, formOf(saved, scope)))
      return true
    } finally {
      pending.value = false
    }
  }

  return {
    form,
    original,
    changeCount: computed(() => changedFields(form.value, original.value).length),
    errors: computed(() => placeErrors(userErrors.value.filter(({ code }) => code !== 'PRODUCT_CHANGED'), scope)),
    isConflict,
    pending,
    fault,
    adopt,
    discard: () => adopt(product(), formOf(product(), scope)),
    save,
  }
}
