import { ref } from 'vue'
import type { Ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAction } from '@/graphql/useAction'
import { save } from '../parts/files/download'
import { UploadFontMutation } from './documents'
import { base64Of, fontKey, MAX_FILE_BYTES, MAX_FONT_BYTES, readTheme, writeTheme } from './themeFile'
import { choicesOf, FONT_FILES } from './themeForm'
import type { ThemeForm } from './themeForm'

/** Reads font files and theme files into the form, and saves the form as a file. A file with a problem changes nothing. */
export function useThemeFiles(form: Ref<ThemeForm>) {
  const { t } = useI18n()
  const upload = useAction(UploadFontMutation)
  const problem = ref('')
  const refuse = (name: string, key: string, field?: string) => void (problem.value = t(`consoleThemes.problems.${key}`, { name, field }))

  /** Returns the font's URL. The server checks only a file's header, so the browser tries it first. */
  async function send(name: string, contentBase64: string) {
    try {
      const bytes = Uint8Array.from(atob(contentBase64), (char) => char.charCodeAt(0))
      if (bytes.length > MAX_FONT_BYTES || !atob(contentBase64).startsWith('wOF')) return refuse(name, 'font')
      await new FontFace('trial', bytes).load()
    } catch {
      return refuse(name, 'font')
    }
    return (await upload.run({ contentBase64 }))?.url
  }

  async function addFont(field: (typeof FONT_FILES)[number], file: File) {
    problem.value = ''
    const url = file.size > MAX_FONT_BYTES ? refuse(file.name, 'font') : await send(file.name, await base64Of(file))
    if (url) form.value[field] = url
  }

  async function importTheme(file: File) {
    problem.value = ''
    const read = file.size > MAX_FILE_BYTES ? { problem: 'large', field: undefined } : readTheme(await file.text())
    if ('problem' in read) return refuse(file.name, read.problem, read.field)
    const { colors, darkColors, darkMode } = read.theme
    const next = { ...form.value, ...choicesOf(read.theme), colors, darkColors, darkMode, hasPalette: true }
    for (const field of FONT_FILES) {
      const content = read.theme[fontKey(field)]
      const url = content ? await send(`${file.name} (${fontKey(field)})`, content) : ''
      if (typeof url !== 'string') return
      next[field] = url
    }
    const css = read.theme.customCss
    if (css && css !== next.customCss && (!next.customCss || window.confirm(t('consoleThemes.replaceCss')))) next.customCss = css
    form.value = next
  }

  const exportTheme = () =>
    writeTheme(form.value).then(
      (text) => save('theme.json', 'application/json', text),
      () => refuse('', 'export'),
    )

  return { addFont, importTheme, exportTheme, problem, upload }
}
