import { useEventListener, useFileDialog } from '@vueuse/core'
import { shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { videoAt } from '@/ui/videos'
import { IMAGE_TYPES, useUploads } from '../../products/useUploads'
import { NEW_TABLE } from './tables'

/** The commands of an editable element. Editors with a schema, such as Tiptap, drop imported markup that they do not know. */
export function useEditing(element: () => HTMLElement | null | undefined) {
  const { t } = useI18n()
  const ask = (question: string) => window.prompt(t(`consoleProducts.editor.${question}`))?.trim() ?? ''

  /** The table cell that has the caret. */
  const cell = shallowRef<HTMLTableCellElement | null>()
  let caret: Range | undefined
  useEventListener(document, 'selectionchange', () => {
    const node = getSelection()?.anchorNode
    if (!node || !element()?.contains(node)) return
    caret = getSelection()?.getRangeAt(0).cloneRange()
    cell.value = (node instanceof Element ? node : node.parentElement)?.closest<HTMLTableCellElement>('td, th')
  })

  function run(command: string, value?: string) {
    const content = element()
    if (!content) return
    if (document.activeElement !== content) {
      content.focus()
      if (caret && content.contains(caret.startContainer)) getSelection()?.setBaseAndExtent(caret.startContainer, caret.startOffset, caret.endContainer, caret.endOffset)
      else getSelection()?.collapse(content, content.childNodes.length)
    }
    // Deprecated, but the only editing API that keeps the browser's undo history.
    document.execCommand(command, false, value)
  }

  const insert = (html: string) => run('insertHTML', `${html}<p><br></p>`)
  const { add, uploading, failures } = useUploads((src) => insert(`<p>${Object.assign(new Image(), { src, alt: ask('imageAlt') }).outerHTML}</p>`))
  const chooser = useFileDialog({ accept: IMAGE_TYPES, reset: true })
  chooser.onChange((files) => add(files ?? []))

  function link() {
    const address = ask('linkAddress')
    if (address) run('createLink', /^(https?:\/\/|mailto:|tel:|\/)/i.test(address) ? address : `https://${address}`)
  }

  function video() {
    const address = ask('videoAddress')
    // An embed code contains the URL.
    const page = videoAt(/https?:[^\s"']+/.exec(address)?.[0] ?? `https://${address}`)?.page
    failures.value = address && !page ? [t('consoleProducts.editor.unknownVideo')] : []
    if (page) insert(`<p><a href="${page}" title="Video">Video</a></p>`)
  }

  function paste({ clipboardData }: ClipboardEvent) {
    const text = clipboardData?.getData('text/plain')
    if (text) run('insertText', text)
    else add(clipboardData?.files ?? [])
  }

  const formats = [
    { name: 'bold', icon: 'i-lucide-bold', run: () => run('bold') },
    { name: 'italic', icon: 'i-lucide-italic', run: () => run('italic') },
    { name: 'heading', icon: 'i-lucide-heading', run: () => run('formatBlock', 'h2') },
    { name: 'subheading', icon: 'i-lucide-heading-2', run: () => run('formatBlock', 'h3') },
    { name: 'paragraph', icon: 'i-lucide-pilcrow', run: () => run('formatBlock', 'p') },
    { name: 'bullets', icon: 'i-lucide-list', run: () => run('insertUnorderedList') },
    { name: 'numbers', icon: 'i-lucide-list-ordered', run: () => run('insertOrderedList') },
    { name: 'link', icon: 'i-lucide-link', run: link },
  ]
  const insertions = [
    { name: 'image', icon: 'i-lucide-image-plus', run: () => chooser.open() },
    { name: 'table', icon: 'i-lucide-table', run: () => insert(NEW_TABLE) },
    { name: 'video', icon: 'i-lucide-video', run: video },
  ]
  return { formats, insertions, cell, paste, uploading, failures }
}
