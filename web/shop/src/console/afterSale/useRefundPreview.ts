import type { ResultOf, VariablesOf } from '@/graphql/tada'
import { useReading } from '../parts/data/useReading'
import { RefundPreviewQuery } from './documents'
import { usePreview } from './usePreview'

export type PreviewInput = VariablesOf<typeof RefundPreviewQuery>['input']
export type Preview = NonNullable<ResultOf<typeof RefundPreviewQuery>['refundPreview']['preview']>

export function useRefundPreview(input: () => PreviewInput | null) {
  const read = useReading()
  return usePreview(input, async (asked) => (await read(RefundPreviewQuery, { input: asked })).refundPreview)
}
