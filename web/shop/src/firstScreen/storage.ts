/** A browser that blocks storage throws on every access. Replaces it with storage in memory. */
export function standInForBlockedStorage() {
  for (const name of ['localStorage', 'sessionStorage'] as const) {
    try {
      window[name].getItem('')
    } catch {
      const kept = new Map<string, string>()
      const memory = {
        getItem: (key: string) => kept.get(key) ?? null,
        setItem: (key: string, value: string) => void kept.set(key, value),
        removeItem: (key: string) => void kept.delete(key),
        clear: () => kept.clear(),
      }
      Object.defineProperty(window, name, { value: memory })
    }
  }
}
