import type { Area, Permission } from '@/graphql/session'

export const AREAS: readonly Area[] = ['CATALOGUE', 'ORDERS', 'REFUNDS', 'REPORTS', 'CUSTOMERS', 'DISCOUNTS', 'SETTINGS', 'SYSTEM']

export type Level = 'NONE' | 'READ' | 'WRITE'

export const levelsOf = (area: Area): Level[] => (area === 'REPORTS' ? ['NONE', 'READ'] : ['NONE', 'READ', 'WRITE'])

export const permissionOf = (area: Area, level: Exclude<Level, 'NONE'>): Permission =>
  area === 'REPORTS' ? 'REPORTS_READ' : `${area}_${level}`

/** The access that these permissions give to an area. Any access to refunds includes reading orders. */
export function levelOf(permissions: readonly Permission[], area: Area): Level {
  if (area !== 'REPORTS' && permissions.includes(`${area}_WRITE`)) return 'WRITE'
  const isImplied = area === 'ORDERS' && levelOf(permissions, 'REFUNDS') !== 'NONE'
  return isImplied || permissions.includes(`${area}_READ`) ? 'READ' : 'NONE'
}

/** The permissions after one area was set to a level: at most one per area. */
export function withLevel(permissions: readonly Permission[], changed: Area, level: Level): Permission[] {
  return AREAS.flatMap((area): Permission[] => {
    const chosen = area === changed ? level : levelOf(permissions, area)
    return chosen === 'NONE' ? [] : [permissionOf(area, chosen)]
  })
}
