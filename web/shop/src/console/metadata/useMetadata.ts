import { computed } from 'vue'
import { useAction } from '@/graphql/useAction'
import { useFreshQuery } from '../parts/data/useFreshQuery'
import { MetadataQuery, UpdateCustomerMetadataMutation, UpdateOrderMetadataMutation, UpdateProductMetadataMutation } from './documents'
import type { ListName, MetadataChange } from './metadataForm'

/** `customer` is one user. `record` is a customer record, whose lists include those of its account. */
export type Owner = 'product' | 'order' | 'customer' | 'record'

type Changes = Record<ListName, MetadataChange[]>

/** Both lists of an object; null until they are loaded. */
export function useMetadata(owner: Owner, id: () => string) {
  const { data, ...query } = useFreshQuery({
    query: MetadataQuery,
    variables: computed(() => ({
      id: id(),
      isProduct: owner === 'product',
      isOrder: owner === 'order',
      isCustomer: owner === 'customer',
      isRecord: owner === 'record',
    })),
  })
  const lists = computed(() => {
    const found = data.value?.product ?? data.value?.order ?? data.value?.user ?? data.value?.customer
    return found?.id === id() && found.privateMetadata ? { metadata: found.metadata, privateMetadata: found.privateMetadata } : null
  })
  return { ...query, lists }
}

export function useMetadataUpdate(owner: Owner) {
  if (owner === 'order') {
    const { run, ...progress } = useAction(UpdateOrderMetadataMutation)
    return { ...progress, save: (orderId: string, changes: Changes) => run({ orderId, ...changes }) }
  }
  const { run, ...progress } = owner === 'product' ? useAction(UpdateProductMetadataMutation) : useAction(UpdateCustomerMetadataMutation)
  return { ...progress, save: (id: string, changes: Changes) => run({ id, ...changes }) }
}
