import type { Target } from './useSelection'

export const BULK_ACTIONS = ['publish', 'unpublish', 'addCategory', 'removeCategory', 'addTags', 'removeTags', 'delete'] as const
export type BulkAction = (typeof BULK_ACTIONS)[number]

/** The limits of one `updateProducts`. */
const MAX_GROUPS = 100
const MAX_VARIANTS = 5_000

/** The inputs of `updateProducts` that together cover all targets. Repeating one changes nothing more. */
export function toBulkInputs(action: Exclude<BulkAction, 'delete'>, { categoryId, tags }: { categoryId?: string; tags?: string[] }, targets: readonly Target[]) {
  const change = {
    publish: { draft: false },
    unpublish: { draft: true },
    addCategory: { addCategoryId: categoryId },
    removeCategory: { removeCategoryId: categoryId },
    addTags: { addTags: tags },
    removeTags: { removeTags: tags },
  }[action]
  const batches: { groupIds: string[]; variants: number }[] = []
  for (const { id, variantCount } of targets) {
    const last = batches.at(-1)
    if (last && last.groupIds.length < MAX_GROUPS && last.variants + variantCount <= MAX_VARIANTS) {
      last.groupIds.push(id)
      last.variants += variantCount
    } else batches.push({ groupIds: [id], variants: variantCount })
  }
  return batches.map(({ groupIds }) => ({ groupIds, ...change }))
}
