// The messages between the console's editor and the /preview page in its frame.
import type { Section } from './documents'

/** To the editor: the page is listening. */
export interface PreviewReady {
  type: 'preview-ready'
}

/** From the editor: what to show. */
export interface PreviewMessage {
  type: 'preview'
  /** Hidden sections may be included, and are not shown. */
  sections: readonly Section[]
  /** A content page's title and sanitised text. Absent for the home page. */
  page?: { title: string; html: string }
  /** The product or category on whose page the sections are shown. */
  example?: { type: 'product' | 'category'; slug: string }
  /** The index in `sections` to scroll to. */
  focus?: number
}
