import { graphql } from '@/graphql/tada'
import { SectionFields } from '@/sections/documents'
import { mutation } from '../parts/data/mutation'

export const LayoutFields = graphql(`
  fragment LayoutFields on Layout @_unmask {
    revision
    hasUnpublishedChanges
    sections {
      kind
      hidden
      heading
      text
      imageUrl
      imageAlt
      focalPoint { x y }
      images { url alt caption linkUrl }
      mirrored
      limit
      categoryIds
      productIds
      link {
        title
        url
      }
      questions {
        question
        answer
      }
    }
  }
`)

export const LayoutQuery = graphql(
  `
    query Layout($page: String) {
      layout(page: $page) {
        ...LayoutFields
      }
    }
  `,
  [LayoutFields],
)

export const SaveSectionsMutation = mutation('saveSections', 'layout { revision hasUnpublishedChanges }')

export const SectionsPreviewQuery = graphql(
  `
    query SectionsPreview($sections: [SectionInput!]!, $product: String) {
      sectionsPreview(sections: $sections, product: $product) {
        ...SectionFields
      }
    }
  `,
  [SectionFields],
)

export const PreviewedPageQuery = graphql(`
  query PreviewedPage($slug: String!) {
    page(slug: $slug) {
      title
      html
    }
  }
`)

export const ExamplesQuery = graphql(`
  query PreviewExamples {
    products(first: 20, filter: { grouped: true }) {
      edges { node { id draft imageUrl group { id slug } category { id slug } } }
    }
    categories { id slug }
  }
`)

export const EditableMenuQuery = graphql(`
  query EditableMenu($handle: String!) {
    editableMenu(handle: $handle) {
      automatic
      revision
      items {
        title
        url
        items {
          title
          url
        }
      }
    }
  }
`)

export const SaveMenuMutation = mutation('saveMenu', 'menu { automatic revision }')

export const ProductMatchesQuery = graphql(`
  query ProductMatches($q: String!) {
    suggestions(q: $q, first: 8, grouped: true) {
      id
      imageUrl
      group {
        id
        name
        slug
      }
    }
  }
`)

export const PasswordPageQuery = graphql(`
  query PasswordPageState {
    shop {
      id
      passwordPage {
        enabled
      }
    }
  }
`)
