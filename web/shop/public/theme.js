// Runs before the first paint, outside the app, so that a dark page does not flash white.
// src/app/theme/useTheme.ts reads and writes the same key.
;(() => {
  for (const name of ['localStorage', 'sessionStorage']) standInFor(name)
  const stored = localStorage.getItem('prost.theme')
  const dark = stored === 'dark' || (stored !== 'light' && matchMedia('(prefers-color-scheme: dark)').matches)
  document.documentElement.classList.add(dark ? 'dark' : 'light')

  /** A browser that blocks storage throws on every access. Replace it with storage in memory. */
  function standInFor(name) {
    try {
      window[name].getItem('')
    } catch {
      const kept = new Map()
      const memory = {
        getItem: (key) => kept.get(key) ?? null,
        setItem: (key, value) => void kept.set(key, value),
        removeItem: (key) => void kept.delete(key),
        clear: () => kept.clear(),
      }
      Object.defineProperty(window, name, { value: memory })
    }
  }
})()
