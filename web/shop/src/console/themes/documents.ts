import { graphql } from '@/graphql/tada'

const ThemeFields = graphql(`
  fragment ThemeFields on Shop @_unmask {
    id
    logoUrl
    accentColor
    theme {
      fonts corners spacing header buttons cards darkMode headingFontUrl textFontUrl boldFontUrl announcement announcementUrl customCss
      colors { background text accent }
      darkColors { background text accent }
    }
  }
`)

export const ThemeQuery = graphql(`query Theme { shop { ...ThemeFields } }`, [ThemeFields])

export const PublishThemeMutation = graphql(
  `mutation PublishTheme($input: UpdateShopInput!) { updateShop(input: $input) { shop { ...ThemeFields } userErrors { ...UserErrorFields } } }`,
  [ThemeFields],
)

export const UploadFontMutation = graphql(`
  mutation UploadFont($input: UploadFontInput!) { uploadFont(input: $input) { url userErrors { ...UserErrorFields } } }
`)
