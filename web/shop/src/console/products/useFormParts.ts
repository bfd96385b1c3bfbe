import { computed, inject, onScopeDispose, provide, ref, shallowReactive } from 'vue'
import type { InjectionKey, Ref } from 'vue'

/** The product that is saved, and the variants that the form stands for. */
export interface Target {
  groupId: string
  ids: string[]
}

/** A section of the product form that needs requests of its own. It shows its errors, and keeps its input after one. */
export interface FormPart {
  /** The key of its name. */
  title: string
  /** It is saved after the others, because it builds on them. */
  isLast?: boolean
  changeCount: () => number
  isInvalid?: () => boolean
  save: (target: Target) => Promise<unknown>
  discard: () => void
}

const partsKey: InjectionKey<{ parts: Set<FormPart>; attempts: Ref<number> }> = Symbol('formParts')

/** Adds `part` to the form's Save. Returns the number of attempts since the last success: problems show from the first. */
export function useFormPart(part?: FormPart) {
  const form = inject(partsKey)
  if (part) form?.parts.add(part)
  onScopeDispose(() => part && form?.parts.delete(part))
  return form?.attempts ?? ref(0)
}

export function useFormParts(...own: FormPart[]) {
  const parts = shallowReactive(new Set(own))
  const attempts = ref(0)
  provide(partsKey, { parts, attempts })
  const changed = computed(() => [...parts].filter((part) => part.changeCount() > 0))

  /** Returns whether all parts were saved. One that fails does not stop the others. */
  async function save(target: Target) {
    for (const part of changed.value.toSorted((a, b) => Number(a.isLast ?? 0) - Number(b.isLast ?? 0))) await part.save(target)
    return changed.value.length === 0
  }

  return { changed, attempts, save, discard: () => parts.forEach((part) => part.discard()) }
}
