import { graphql } from '@/graphql/tada'

export const SavePostMutation = graphql(`
  mutation SavePost($input: SavePostInput!) {
    savePost(input: $input) { userErrors { code field message } }
  }
`)

export const DeletePostMutation = graphql(`
  mutation DeletePost($input: DeletePostInput!) {
    deletePost(input: $input) { userErrors { code field message } }
  }
`)
