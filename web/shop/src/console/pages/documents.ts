import { graphql } from '@/graphql/tada'

export const PageTableQuery = graphql(`
  query PageTable {
    pages {
      slug
      title
      kind
      published
      updatedAt
    }
  }
`)

export const PageFormQuery = graphql(`
  query PageForm($slug: String!) {
    page(slug: $slug) {
      slug
      title
      kind
      published
      markdown
      version
    }
  }
`)

export const PagePreviewQuery = graphql(`
  query PagePreview($markdown: String!) {
    pagePreview(markdown: $markdown)
  }
`)

export const SavePageMutation = graphql(`
  mutation SavePage($input: SavePageInput!) {
    savePage(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const DeletePageMutation = graphql(`
  mutation DeletePage($input: DeletePageInput!) {
    deletePage(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)
