import { graphql } from '@/graphql/tada'
import { mutation } from '../parts/data/mutation'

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

export const SavePageMutation = mutation('savePage')

export const DeletePageMutation = mutation('deletePage')
