import type { ResultOf, VariablesOf } from '@/graphql/tada'
import { graphql } from '@/graphql/tada'
import { mutation } from '../parts/data/mutation'

export const TranslationsQuery = graphql(`
  query Translations($filter: TranslationFilter!, $after: String) {
    translations(filter: $filter, first: 10, after: $after) {
      edges {
        node {
          objectId
          language
          kind
          title
          fields {
            key
            format
            maxLength
            original
            text
            status
          }
        }
      }
      pageInfo { ...PageInfoFields }
    }
  }
`)

export type Translation = ResultOf<typeof TranslationsQuery>['translations']['edges'][number]['node']
export type TranslationField = Translation['fields'][number]
export type TranslationFilter = VariablesOf<typeof TranslationsQuery>['filter']

export const TranslationExportQuery = graphql(`
  query TranslationExport($filter: TranslationFilter!, $after: String) {
    translationExport(filter: $filter, after: $after) {
      csv
      nextCursor
    }
  }
`)

export const SetTranslationMutation = mutation(
  'setTranslation',
  `
    translation {
      fields {
        key
        format
        maxLength
        original
        text
        status
      }
    }
  `,
)

export const ImportTranslationsMutation = mutation('importTranslations', 'imported')
