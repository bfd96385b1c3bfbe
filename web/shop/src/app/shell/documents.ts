import { graphql } from '@/graphql/tada'

const MenuFields = graphql(`
  fragment MenuFields on Menu @_unmask {
    automatic
    items {
      title
      url
      items {
        title
        url
      }
    }
  }
`)

export const MenusQuery = graphql(
  `
    query Menus {
      main: menu(handle: "main") {
        ...MenuFields
      }
      footer: menu(handle: "footer") {
        ...MenuFields
      }
      product: sections(page: "@product") { kind }
      category: sections(page: "@category") { kind }
    }
  `,
  [MenuFields],
)
