import { graphql } from '@/graphql/tada'
import { mutation } from '../../parts/data/mutation'

export const CategoryFormFields = graphql(`
  fragment CategoryFormFields on Category @_unmask {
    id
    name
    slug
    parentId
    description
    descriptionHtml
    imageUrl
    sort
    productOrder
    rules {
      tags
      brands
      onSale
    }
  }
`)

export const CategoryFormQuery = graphql(
  `
    query CategoryForm($id: ID!) {
      category(id: $id) {
        ...CategoryFormFields
      }
    }
  `,
  [CategoryFormFields],
)

export const UpdateCategoryMutation = mutation('updateCategory', 'category { ...CategoryFormFields }', [CategoryFormFields])
