import { graphql } from '@/graphql/tada'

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

export const UpdateCategoryMutation = graphql(
  `
    mutation UpdateCategory($input: UpdateCategoryInput!) {
      updateCategory(input: $input) {
        category {
          ...CategoryFormFields
        }
        userErrors { ...UserErrorFields }
      }
    }
  `,
  [CategoryFormFields],
)
