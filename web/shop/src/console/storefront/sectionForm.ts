import type { ResultOf } from '@/graphql/tada'
import { isBlank } from '../parts/forms/problems'
import type { LayoutFields } from './documents'
import { invalidLinkFields, isLink, trimmedLink } from './links'
import { newId } from './nestedForm'

type Saved = ResultOf<typeof LayoutFields>['sections'][number]
export type Kind = Saved['kind']
export type SectionForm = ReturnType<typeof formOf>

export const MAX_SECTIONS = 25
export const MAX_CHOSEN = 12

export const ICONS: Record<Kind, string> = {
  HERO: 'i-lucide-panel-top',
  IMAGE_WITH_TEXT: 'i-lucide-image',
  PRODUCT_ROW: 'i-lucide-tag',
  CATEGORY_TILES: 'i-lucide-layout-grid',
  RICH_TEXT: 'i-lucide-type',
  FAQ: 'i-lucide-messages-square',
  CONTACT_FORM: 'i-lucide-message-square-text',
  NEWSLETTER: 'i-lucide-mail',
}

/** A saved section, or a new one, as the editor holds it. Fields that its kind does not use stay empty. */
export const formOf = (section: Partial<Saved> & { kind: Kind }) => ({
  id: newId(),
  kind: section.kind,
  hidden: section.hidden ?? false,
  heading: section.heading ?? '',
  text: section.text ?? '',
  imageUrl: section.imageUrl ?? '',
  imageAlt: section.imageAlt ?? '',
  mirrored: section.mirrored ?? false,
  link: { title: section.link?.title ?? '', url: section.link?.url ?? '' },
  limit: section.limit ?? null,
  categoryIds: [...(section.categoryIds ?? [])],
  productIds: [...(section.productIds ?? [])],
  questions: (section.questions ?? []).map(({ question, answer }) => ({ id: newId(), question, answer })),
})

const hasLink = ({ link }: SectionForm) => !isBlank(link.title + link.url)

export const inputOf = (form: SectionForm) => ({
  kind: form.kind,
  hidden: form.hidden,
  heading: form.heading.trim() || null,
  text: form.text.trim() || null,
  imageUrl: form.imageUrl || null,
  imageAlt: (form.imageUrl && form.imageAlt.trim()) || null,
  mirrored: form.mirrored,
  link: hasLink(form) ? trimmedLink(form.link) : null,
  limit: form.limit,
  categoryIds: [...form.categoryIds],
  productIds: [...form.productIds],
  questions: form.questions.map(({ question, answer }) => ({ question: question.trim(), answer: answer.trim() })),
})

/** Completes or leaves out half-typed links and questions, for which the server would refuse the whole preview. */
export function previewInputOf(form: SectionForm) {
  const { link, questions, ...input } = inputOf(form)
  return {
    ...input,
    link: link?.title ? { ...link, url: isLink(link.url) ? link.url : '/' } : null,
    questions: questions.filter(({ question }) => question).map(({ question, answer }) => ({ question, answer: answer || '…' })),
  }
}

export const invalidFields = (sections: readonly SectionForm[]) =>
  sections.flatMap((form, index) => [
    ...(hasLink(form) ? invalidLinkFields(form.link, `sections.${index}.link`) : []),
    ...form.questions.flatMap((entry, at) =>
      (['question', 'answer'] as const).filter((field) => isBlank(entry[field])).map((field) => `sections.${index}.questions.${at}.${field}`),
    ),
  ])
