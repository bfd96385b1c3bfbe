import { graphql } from '@/graphql/tada'
import { mutation } from '../../parts/data/mutation'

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

export const CreateFileUploadMutation = mutation('createFileUpload', 'upload { id url partBytes }')

export const DeleteProductFileMutation = mutation('deleteProductFile')
