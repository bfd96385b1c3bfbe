import { graphql } from '@/graphql/tada'
import { mutation } from '../../parts/data/mutation'

const GroupInputFields = graphql(`
  fragment GroupInputFields on ProductGroup @_unmask {
    id
    inputs {
      key
      label
      type
      required
      maxLength
      min
      max
      choices
      choiceLabels
      surcharge { ...MoneyFields }
    }
  }
`)

export const InputsQuery = graphql(`
  query ConsoleProductInputs($id: ID!) {
    product(id: $id) {
      id
      group {
        ...GroupInputFields
      }
    }
  }
`, [GroupInputFields])

export const SetInputsMutation = mutation('setProductInputs', 'group { ...GroupInputFields }', [GroupInputFields])
