import { gql } from '@urql/core'
import { reactive, watch } from 'vue'
import { useReading } from '../parts/data/useReading'

const PER_REQUEST = 20

/** The names of products or variants by id: null for a deleted one, and absent until it is known. */
export function useProductNames(field: 'productGroup' | 'product', ids: () => readonly string[]) {
  const read = useReading()
  const names = reactive(new Map<string, string | null>())

  // The API has no filter by ids, so the query has one alias for each.
  async function load(batch: string[]) {
    const variables = batch.map((_, index) => `$p${index}: ID!`).join()
    const fields = batch.map((_, index) => `p${index}: ${field}(id: $p${index}) { id name }`).join()
    const query = gql<Record<string, { name: string } | null>>(`query ProductNames(${variables}) { ${fields} }`)
    const found = await read(query, Object.fromEntries(batch.map((id, index) => [`p${index}`, id]))).catch(() => null)
    if (found) batch.forEach((id, index) => names.set(id, found[`p${index}`]?.name ?? null))
  }

  watch(
    ids,
    async (wanted) => {
      const missing = wanted.filter((id) => !names.has(id))
      for (let at = 0; at < missing.length; at += PER_REQUEST) await load(missing.slice(at, at + PER_REQUEST))
    },
    { immediate: true },
  )

  return names
}
