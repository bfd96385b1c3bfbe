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
          surcharge {
            amount
            currencyCode
          }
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
          surcharge {
            amount
            currencyCode
          }
        }
      }
      userErrors {
        code
        field
        message
      }
    }
  }
`)
