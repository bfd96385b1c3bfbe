export interface Category {
  id: string
  name: string
  slug: string
  description: string | null
  parentId: string | null
}

export interface CategoryNode extends Category {
  /** The top-level category first. */
  ancestorIds: string[]
  /** For example "Parts › Wheels". */
  path: string
  hasChildren: boolean
}

const MAX_DEPTH = 10

/** Lists each category directly before its subcategories. Siblings keep their order. */
export function treeOf(categories: readonly Category[]): CategoryNode[] {
  const ids = new Set(categories.map(({ id }) => id))
  const children = new Map<string | null, Category[]>()
  for (const category of categories) {
    const parentId = category.parentId && ids.has(category.parentId) ? category.parentId : null
    const siblings = children.get(parentId) ?? []
    siblings.push(category)
    children.set(parentId, siblings)
  }
  const below = (parent: CategoryNode | null): CategoryNode[] =>
    (children.get(parent?.id ?? null) ?? []).flatMap((category) => {
      const node = {
        ...category,
        ancestorIds: parent ? [...parent.ancestorIds, parent.id] : [],
        path: parent ? `${parent.path} › ${category.name}` : category.name,
        hasChildren: children.has(category.id),
      }
      return [node, ...below(node)]
    })
  return below(null)
}

/** The categories that `moved`, or a new category, can be put under without a cycle or too many levels. */
export function possibleParents(tree: readonly CategoryNode[], moved?: CategoryNode): CategoryNode[] {
  const isMoved = ({ id, ancestorIds }: CategoryNode) => moved !== undefined && [id, ...ancestorIds].includes(moved.id)
  const depths = tree.filter(isMoved).map(({ ancestorIds }) => ancestorIds.length - (moved?.ancestorIds.length ?? 0))
  const movedLevels = Math.max(0, ...depths) + 1
  return tree.filter((node) => !isMoved(node) && node.ancestorIds.length + 1 + movedLevels <= MAX_DEPTH)
}
