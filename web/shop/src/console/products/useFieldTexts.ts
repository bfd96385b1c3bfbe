import { useI18n } from 'vue-i18n'
import type { Field, ProductForm } from './productForm'
import { titleOf } from './variants'

/** The values of a product form in words. */
export function useFieldTexts() {
  const { t } = useI18n()

  function textsOf(form: ProductForm): Record<Field, string> {
    const { amount, unit } = form.netContent
    const limits = Object.entries(form.quantityRule).filter(([, limit]) => limit)
    return {
      ...form,
      status: t(`consoleProducts.statuses.${form.status}`),
      description: form.description.format === 'html' ? form.description.text.replace(/<[^>]*>/g, ' ') : form.description.text,
      images: t('consoleProducts.images.count', form.images.length),
      imageUrl: t('consoleProducts.images.count', form.imageUrl ? 1 : 0),
      imageAlts: form.imageAlts.map(({ alt }) => alt).join(', '),
      unlisted: form.unlisted ? t('consoleProducts.statuses.unlisted') : '',
      finalSale: form.finalSale ? t('consoleProducts.fields.finalSale') : '',
      quantityRule: limits.map(([name, limit]) => `${t(`consoleProducts.selling.${name}`)} ${limit}`).join(', '),
      related: form.related.map(({ name }) => name).join(', '),
      swatches: form.swatches.map(({ value, color }) => `${value} ${color}`).join(', '),
      tags: form.tags.join(', '),
      categoryIds: form.categoryIds.join(', '),
      options: titleOf(form.options),
      stockPolicy: t(`consoleProducts.policies.${form.stockPolicy}`),
      requiresShipping: t(`consoleProducts.shipping.${form.requiresShipping ? 'required' : 'none'}`),
      netContent: amount && `${amount} ${t(`consoleProducts.units.${unit}`)}`,
    }
  }

  /** Those of `fields` that have a value, each with its label. */
  function summaryOf(form: ProductForm, ...fields: Field[]) {
    const texts = textsOf(form)
    return fields.flatMap((field) => (texts[field].trim() ? `${t(`consoleProducts.fields.${field}`)}: ${texts[field]}` : [])).join(' · ')
  }

  return { textsOf, summaryOf }
}
