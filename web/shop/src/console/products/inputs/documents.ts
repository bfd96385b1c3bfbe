import { graphql } from '@/graphql/tada'

export const InputsQuery = graphql(`
  query ConsoleProductInputs($id: ID!) {
    product(id: $id) {
      id
      giftCard
      group {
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
    }
  }
`)

export const SetInputsMutation = graphql(`
  mutation SetProductInputs($input: SetProductInputsInput!) {
    setProductInputs(input: $input) {
      group {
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
      userErrors { ...UserErrorFields }
    }
  }
`)
