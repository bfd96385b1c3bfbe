import { expect, it } from 'vitest'
import { onTestPage } from '@/graphql/onTestPage'
import { filterOf } from '../productFilter'
import { variant } from './testVariant'
import { useSelection } from './useSelection'

it('reads every page, each variant once, and all variants of a product that matches in part', async () => {
  const edge = (id: string, variantCount: number) => ({ node: { ...variant(id), group: { id, variantCount } } })
  const { used } = onTestPage(useSelection, ({ variables: { id, after } }) => {
    if (id) return { productGroup: { variants: [variant(id), variant(`${id}2`)] } }
    return { products: { edges: after ? [edge('A', 1), edge('B', 2)] : [edge('A', 1)], pageInfo: { hasNextPage: !after, endCursor: 'next' } } }
  })
  const variants = await used.variantsOf({ filter: filterOf({ q: '', category: '', stock: 'low', status: '' }) })
  expect(variants.map(({ sku }) => sku)).toEqual(['A', 'B', 'B2'])
})
