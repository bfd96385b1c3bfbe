import { ProductCardFields } from '@/catalog/documents'
import { graphql } from '@/graphql/tada'
import type { ResultOf } from '@/graphql/tada'

export const SectionFields = graphql(
  `
    fragment SectionFields on Section @_unmask {
      kind
      hidden
      heading
      text
      html
      imageUrl
      imageAlt
      focalPoint { x y }
      images { url alt caption linkUrl }
      reviews { id rating text authorName verified group { id name slug } }
      posts { id blog slug title summary imageUrl publishedAt }
      mirrored
      link {
        title
        url
      }
      productIds
      questions {
        question
        answer
      }
      products {
        ...ProductCardFields
      }
      categories {
        id
        name
        slug
        imageUrl
        coverUrl
      }
    }
  `,
  [ProductCardFields],
)

export type Section = ResultOf<typeof SectionFields>

/** The home page's sections, and whether the shop has any product. */
export const HomeQuery = graphql(
  `
    query Home {
      sections {
        ...SectionFields
      }
      products(first: 1) {
        edges {
          node {
            id
          }
        }
      }
    }
  `,
  [SectionFields],
)

/** The sections of all product pages or of all category pages. */
export const SectionsAroundQuery = graphql(
  `
    query SectionsAround($page: String!, $product: String) {
      sections(page: $page, product: $product) {
        ...SectionFields
      }
    }
  `,
  [SectionFields],
)

export const SendContactMessageMutation = graphql(`
  mutation SendContactMessage($input: SendContactMessageInput!) {
    sendContactMessage(input: $input) {
      accepted
      userErrors { ...UserErrorFields }
    }
  }
`)

export const SubscribeToNewsletterMutation = graphql(`
  mutation SubscribeToNewsletter($input: SubscribeToNewsletterInput!) {
    subscribeToNewsletter(input: $input) {
      accepted
      userErrors { ...UserErrorFields }
    }
  }
`)

export const ConfirmNewsletterMutation = graphql(`
  mutation ConfirmNewsletter($input: ConfirmNewsletterInput!) {
    confirmNewsletter(input: $input) {
      accepted
      userErrors { ...UserErrorFields }
    }
  }
`)
