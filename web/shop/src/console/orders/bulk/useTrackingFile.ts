import { useQuery } from '@urql/vue'
import { computedAsync, refDebounced } from '@vueuse/core'
import { computed, ref } from 'vue'
import { useReading } from '../../parts/data/useReading'
import { ordersOf } from './batches'
import { ShortagesQuery, TrackingFileQuery } from './documents'

/** In Base64, this fits the gateway's default request limit of 1 MiB. */
export const MAX_FILE_KB = 750
const TYPING_MS = 400

/** The preview of a tracking file, which follows the chosen file and carrier. */
export function useTrackingFile() {
  const carrier = ref('')
  const sentCarrier = refDebounced(carrier, TYPING_MS)
  const content = ref('')
  const isUnreadable = ref(false)
  const { data, error, fetching, executeQuery } = useQuery({
    query: TrackingFileQuery,
    variables: computed(() => ({ content: content.value, carrier: sentCarrier.value })),
    pause: computed(() => content.value === ''),
    requestPolicy: 'network-only',
  })

  const read = useReading()
  const isReadingStock = ref(false)
  /** The ready orders that are short of stock. */
  const short = computedAsync(
    async () => {
      const ids = data.value?.trackingFilePreview.rows?.flatMap(({ status, orderId }) => (status === 'READY' && orderId ? [orderId] : [])) ?? []
      const found = new Set<string>()
      for await (const orders of ordersOf(ids, (ids) => read(ShortagesQuery, { ids }))) {
        for (const { id, stockShortages } of orders) if (stockShortages?.length) found.add(id)
      }
      return found
    },
    new Set<string>(),
    { evaluating: isReadingStock, flush: 'sync' },
  )

  async function choose(file: File) {
    content.value = ''
    const bytes = file.size <= MAX_FILE_KB * 1000 ? await file.arrayBuffer().catch(() => null) : null
    isUnreadable.value = !bytes?.byteLength
    if (bytes) content.value = btoa(Array.from(new Uint8Array(bytes), (byte) => String.fromCharCode(byte)).join(''))
  }

  return {
    carrier,
    choose,
    isUnreadable,
    short,
    preview: computed(() => (content.value && !error.value ? data.value?.trackingFilePreview : undefined)),
    isChecking: computed(() => content.value !== '' && (fetching.value || isReadingStock.value || carrier.value !== sentCarrier.value)),
    error,
    retry: () => executeQuery(),
  }
}
