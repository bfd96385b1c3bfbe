import { graphql } from '@/graphql/tada'

export const SavePostMutation = graphql(`
  mutation SavePost($input: SavePostInput!) {
    savePost(input: $input) { userErrors { ...UserErrorFields } }
  }
`)

export const DeletePostMutation = graphql(`
  mutation DeletePost($input: DeletePostInput!) {
    deletePost(input: $input) { userErrors { ...UserErrorFields } }
  }
`)
