import { graphql } from '@/graphql/tada'
import { mutation } from '../parts/data/mutation'

const ThemeFields = graphql(`
  fragment ThemeFields on Shop @_unmask {
    id
    logoUrl
    accentColor
    theme {
      fonts corners spacing header buttons cards hero listLayout productLayout darkMode headingFontUrl textFontUrl boldFontUrl announcement announcementUrl customCss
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

export const UploadFontMutation = mutation('uploadFont', 'url')
