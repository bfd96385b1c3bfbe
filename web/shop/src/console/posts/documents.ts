import { mutation } from '../parts/data/mutation'

export const SavePostMutation = mutation('savePost')

export const DeletePostMutation = mutation('deletePost')
