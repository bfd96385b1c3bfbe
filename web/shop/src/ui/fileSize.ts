import { numberFormat } from './numberFormat'

/** A size such as "2.4 MB". */
export function fileSize(bytes: number, region: string) {
  const [unit, size] = bytes < 1e6 ? (['kilobyte', 1e3] as const) : bytes < 1e9 ? (['megabyte', 1e6] as const) : (['gigabyte', 1e9] as const)
  return numberFormat(region, { style: 'unit', unit, maximumFractionDigits: 1 }).format(bytes && Math.max(bytes / size, 0.1))
}
