/** The category tree, which the gateway sends as a flat list. */

interface Node {
  id: string
  parentId: string | null
}

/** A category and its ancestors, from the top down; empty if it is unknown. */
export function pathTo<Category extends Node>(categories: readonly Category[], id: string | null | undefined): Category[] {
  const path: Category[] = []
  const find = (wanted: typeof id) => categories.find((category) => category.id === wanted)
  // Cached categories from before and after a move can form a cycle.
  for (let next = find(id); next && !path.includes(next); next = find(next.parentId)) path.unshift(next)
  return path
}

export interface TreeRow<Category> {
  category: Category
  depth: number
  /** The current category or one of its ancestors. */
  isOpen: boolean
  /** A child of the current category, or a sibling if it has no children. A phone shows only these. */
  isNear: boolean
}

/** The top-level categories in order, opened down to the children of the current one. */
export function treeRows<Category extends Node>(categories: readonly Category[], currentId: string): TreeRow<Category>[] {
  const path = pathTo(categories, currentId)
  const current = path.at(-1)
  const hasChildren = categories.some(({ parentId }) => parentId === currentId)
  const nearParentId = hasChildren ? currentId : (current?.parentId ?? null)
  const below = (parentId: string | null, depth: number): TreeRow<Category>[] =>
    categories
      .filter((category) => category.parentId === parentId)
      .flatMap((category) => {
        const isOpen = path[depth] === category
        return [{ category, depth, isOpen, isNear: parentId === nearParentId }, ...(isOpen ? below(category.id, depth + 1) : [])]
      })
  return below(null, 0)
}
