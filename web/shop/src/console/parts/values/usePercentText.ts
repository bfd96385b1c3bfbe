import { numberFormat } from '@/ui/numberFormat'
import { useFormat } from '@/ui/useFormat'

/** Formats a decimal string such as `8.25` as a percentage. */
export function usePercentText() {
  const { region } = useFormat()
  return (text: string) =>
    numberFormat(region.value, { style: 'unit', unit: 'percent', maximumFractionDigits: 4 }).format(text as `${number}`)
}
