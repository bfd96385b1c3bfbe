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
