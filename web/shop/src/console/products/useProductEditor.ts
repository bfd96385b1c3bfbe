import { computed, ref, watch } from 'vue'
import { useAction } from '@/graphql/useAction'
import { combined } from '../parts/data/progress'
import { UpdateProductGroupMutation, UpdateProductMutation } from './documents'
import { changedFields, conflictOf, formOf, mergeOnto, toGroupInput, toUpdateInput, versionOf, withoutGroupChanges } from './productForm'
import type { Product, ProductForm, Scope } from './productForm'
import { placeErrors } from './useProductRules'

/** The mutations of a variant and of its product, with their errors combined. */
function useUpdates(scope: Scope) {
  const variantUpdate = useAction(UpdateProductMutation)
  const groupUpdate = useAction(UpdateProductGroupMutation)
  const { userErrors, fault, reset: clearErrors } = combined(variantUpdate, groupUpdate)
  const isConflict = computed(() => userErrors.value.some(({ code }) => code === 'PRODUCT_CHANGED'))
  const errors = computed(() => placeErrors(userErrors.value.filter(({ code }) => code !== 'PRODUCT_CHANGED'), scope))

  return { variantUpdate, groupUpdate, isConflict, errors, fault, clearErrors }
}

/** Keeps a form beside the version that it started from, and saves the difference if that version is still current. */
export function useProductEditor(product: () => Product, scope: Scope, reload: () => Promise<Product | null>) {
  const { variantUpdate, groupUpdate, isConflict, errors, fault, clearErrors } = useUpdates(scope)

  const original = ref(formOf(product(), scope))
  const form = ref(formOf(product(), scope))
  const version = ref(versionOf(product(), scope))
  const pending = ref(false)

  /** Continues from a newer version, with `next` in the form. */
  function adopt(newer: Product, next: ProductForm) {
    original.value = formOf(newer, scope)
    version.value = versionOf(newer, scope)
    form.value = next
    clearErrors()
  }

  // Dialogs on the same page change the product, too. Fields changed on both sides are left to conflict on saving.
  function follow(newer: Product) {
    if (pending.value || isConflict.value || versionOf(newer, scope) < version.value) return
    const theirs = formOf(newer, scope)
    const conflict = conflictOf(form.value, original.value, theirs)
    if (conflict.theirs.length === 0) version.value = versionOf(newer, scope)
    else if (conflict.both.length === 0) adopt(newer, mergeOnto(form.value, original.value, theirs))
  }
  watch(product, follow)

  /** Continues from what was saved, and keeps what the form has beyond `sent`. */
  async function adoptSaved(sent: ProductForm) {
    const saved = await reload()
    if (saved) adopt(saved, mergeOnto(form.value, sent, formOf(saved, scope)))
    return saved
  }

  /** Returns whether the changes in `sent` were saved. A product without options can need both mutations. */
  async function send(sent: ProductForm, target: Scope) {
    const ofVariant = target === 'group' ? original.value : withoutGroupChanges(sent, original.value)
    let groupVersion = scope === 'group' ? version.value : product().group.version
    if (changedFields(ofVariant, original.value).length > 0) {
      if (!(await variantUpdate.run(toUpdateInput(product().id, ofVariant, original.value, version.value)))) return false
      groupVersion = (await adoptSaved(ofVariant))?.group.version ?? groupVersion
    }
    if (changedFields(sent, ofVariant).length > 0) {
      const expected = mergeOnto(sent, ofVariant, original.value)
      if (!(await groupUpdate.run(toGroupInput(product().group.id, sent, ofVariant, groupVersion)))) return false
      await adoptSaved(expected)
    }
    return true
  }

  /** Returns whether everything was saved. A draft that needs several requests is published by the last of them. */
  async function save(saveParts?: () => Promise<boolean>) {
    if (pending.value) return false
    const sent: ProductForm = JSON.parse(JSON.stringify(form.value))
    const needsMore = saveParts || (scope === 'simple' && changedFields(sent, withoutGroupChanges(sent, original.value)).length > 0)
    const publishesLast = needsMore && sent.status === 'active' && original.value.status !== 'active'
    if (publishesLast) sent.status = original.value.status
    if (!(await sendAlone(sent))) return false
    if (saveParts) {
      const isSaved = await saveParts()
      // The parts raise the product's version.
      follow((await reload()) ?? product())
      if (!isSaved) return false
    }
    // The parts may have added variants.
    return !publishesLast || sendAlone({ ...original.value, status: 'active' }, scope === 'variant' ? scope : 'group')
  }

  function sendAlone(sent: ProductForm, target = scope) {
    pending.value = true
    return send(sent, target).finally(() => (pending.value = false))
  }

  return {
    form,
    original,
    changeCount: computed(() => changedFields(form.value, original.value).length),
    errors,
    isConflict,
    pending,
    fault,
    adopt,
    discard: () => adopt(product(), formOf(product(), scope)),
    save,
  }
}
