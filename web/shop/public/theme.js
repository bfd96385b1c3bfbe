// Runs before the first paint, outside the app, so that a dark page does not flash white.
// src/app/theme/useTheme.ts reads and writes the same key.
;(() => {
  for (const name of ['localStorage', 'sessionStorage']) standInFor(name)
  const stored = localStorage.getItem('prost.theme')
  const root = document.documentElement
  const { colors, darkColors, darkMode } = /^\/console(\/|$)/i.test(location.pathname) ? {} : root.dataset
  const dark = !darkMode && (stored === 'dark' || (stored !== 'light' && matchMedia('(prefers-color-scheme: dark)').matches))
  root.classList.add(dark ? 'dark' : 'light')
  // Until the app has started, the page is only its background.
  if (colors) root.style.setProperty('--ui-bg', ((dark && darkColors) || colors).split(' ')[0])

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
