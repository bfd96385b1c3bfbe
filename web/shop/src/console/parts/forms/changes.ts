/** The fields that differ from `before`, so that an update keeps what another admin changed meanwhile. */
export function changesBetween<Fields extends Record<string, unknown>>(before: Fields, after: Fields) {
  const changed = Object.entries(after).filter(([name, value]) => JSON.stringify(value) !== JSON.stringify(before[name]))
  return Object.fromEntries(changed) as Partial<Fields>
}
