import { graphql } from '@/graphql/tada'

export const PostsQuery = graphql(`
  query Posts($blog: String, $first: Int!, $after: String) {
    posts(blog: $blog, first: $first, after: $after) {
      edges { node { id blog slug title summary imageUrl published publishedAt } }
      pageInfo { ...PageInfoFields }
    }
  }
`)

export const PostQuery = graphql(`
  query Post($blog: String!, $slug: String!) {
    post(blog: $blog, slug: $slug) { id blog slug title author excerpt imageUrl markdown html published publishedAt revision }
  }
`)
