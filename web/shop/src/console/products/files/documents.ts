import { graphql } from '@/graphql/tada'

export const ProductFilesQuery = graphql(`
  query ProductFiles($id: ID!) {
    productFiles(productIds: [$id]) {
      id
      name
      sizeBytes
      url
      updatedAt
    }
  }
`)

export const CreateFileUploadMutation = graphql(`
  mutation CreateFileUpload($input: CreateFileUploadInput!) {
    createFileUpload(input: $input) {
      upload {
        id
        url
        partBytes
      }
      userErrors { ...UserErrorFields }
    }
  }
`)

export const DeleteProductFileMutation = graphql(`
  mutation DeleteProductFile($input: DeleteProductFileInput!) {
    deleteProductFile(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)
