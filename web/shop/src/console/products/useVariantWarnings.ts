import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import type { Ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { graphql } from '@/graphql/tada'
import type { ProductForm } from './productForm'
import { useTaxClasses } from './useProducts'

const ShippingTermsQuery = graphql(`
  query ProductShippingTerms {
    shippingMethods {
      id
      minWeightGrams
      maxWeightGrams
      surcharges {
        classes { shippingClass }
      }
    }
  }
`)

const keyOf = (name: string) => name.trim().toLowerCase().replace(/\s+/g, '-')

/** By field, the warning about a value that the shop accepts, but that would give a wrong tax or shipping price. */
export function useVariantWarnings(form: Readonly<Ref<ProductForm>>, isBundle: () => boolean) {
  const { t } = useI18n()
  const taxClasses = useTaxClasses()
  const { data } = useQuery({ query: ShippingTermsQuery, variables: {}, requestPolicy: 'cache-and-network' })
  return computed(() => {
    const { taxClass, shippingClass, weightGrams, requiresShipping } = form.value
    const methods = data.value?.shippingMethods ?? []
    const priced = methods.flatMap(({ surcharges }) => surcharges?.classes ?? []).map((it) => keyOf(it.shippingClass ?? ''))
    const isUnknown = (name: string, known: readonly string[]) => keyOf(name) !== '' && known.length > 0 && !known.includes(keyOf(name))
    const needsWeight = requiresShipping && !isBundle() && methods.some((it) => it.minWeightGrams || it.maxWeightGrams)
    return {
      taxClass: isUnknown(taxClass, taxClasses.value) ? t('consoleProducts.warnings.taxClass') : undefined,
      shippingClass: isUnknown(shippingClass, priced) ? t('consoleProducts.warnings.shippingClass') : undefined,
      weightGrams: needsWeight && !Number(weightGrams) ? t('consoleProducts.warnings.weightGrams') : undefined,
    }
  })
}
