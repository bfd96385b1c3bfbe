import { shadeOf } from './accent'
import type { Shop } from './load'

/** `--ui-primary` of the light theme. */
export const DEFAULT_ACCENT = '#22513b'

/** Applies the accent colour. The content security policy allows CSSOM, but no style element. */
export function applyBranding({ accentColor }: Shop) {
  const root = document.documentElement
  const accent = accentColor ?? DEFAULT_ACCENT
  root.toggleAttribute('data-accent', accentColor !== null)
  for (const theme of ['light', 'dark'] as const) root.style.setProperty(`--accent-${theme}`, shadeOf(accent, theme))
}
