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
  PAGE_CONTENT: 'i-lucide-lock',
  HERO: 'i-lucide-panel-top',
  IMAGE_WITH_TEXT: 'i-lucide-image',
  PRODUCT_ROW: 'i-lucide-tag',
  CATEGORY_TILES: 'i-lucide-layout-grid',
  RICH_TEXT: 'i-lucide-type',
  GALLERY: 'i-lucide-images',
  LOGOS: 'i-lucide-award',
  REVIEWS: 'i-lucide-message-square-quote',
  LATEST_POSTS: 'i-lucide-newspaper',
  FAQ: 'i-lucide-messages-square',
  CONTACT_FORM: 'i-lucide-message-square-text',
  NEWSLETTER: 'i-lucide-mail',
}

export const imageFormOf = (image: Partial<Saved['images'][number]> & { url: string }) => ({
  id: newId(),
  imageUrl: image.url,
  alt: image.alt ?? '',
  caption: image.caption ?? '',
  linkUrl: image.linkUrl ?? '',
})

/** A saved section, or a new one, as the editor holds it. Fields that its kind does not use stay empty. */
export const formOf = (section: Partial<Saved> & { kind: Kind }) => ({
  id: newId(),
  kind: section.kind,
  hidden: section.hidden ?? false,
  heading: section.heading ?? '',
  text: section.text ?? '',
  imageUrl: section.imageUrl ?? '',
  imageAlt: section.imageAlt ?? '',
  focalPoint: section.focalPoint ? { x: section.focalPoint.x, y: section.focalPoint.y } : null,
  images: (section.images ?? []).map(imageFormOf),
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
  focalPoint: form.imageUrl && form.focalPoint ? { ...form.focalPoint } : null,
  images: form.images.map(({ imageUrl, alt, caption, linkUrl }) => ({ url: imageUrl, alt: alt.trim(), caption: caption.trim() || null, linkUrl: linkUrl.trim() || null })),
  mirrored: form.mirrored,
  link: hasLink(form) ? trimmedLink(form.link) : null,
  limit: form.limit,
  categoryIds: [...form.categoryIds],
  productIds: [...form.productIds],
  questions: form.questions.map(({ question, answer }) => ({ question: question.trim(), answer: answer.trim() })),
})

/** Completes or leaves out half-typed links, images and questions, for which the server would refuse the whole preview. */
export function previewInputOf(form: SectionForm) {
  const { link, questions, ...input } = inputOf(form)
  return {
    ...input,
    images: input.images.map((image) => ({ ...image, alt: image.alt || '…', linkUrl: null })),
    link: link?.title ? { ...link, url: isLink(link.url) ? link.url : '/' } : null,
    questions: questions.filter(({ question }) => question).map(({ question, answer }) => ({ question, answer: answer || '…' })),
  }
}

export const invalidFields = (sections: readonly SectionForm[]) =>
  sections.flatMap((form, index) => [
    ...(hasLink(form) ? invalidLinkFields(form.link, `sections.${index}.link`) : []),
    ...form.images.flatMap(({ alt, linkUrl }, at) =>
      [...(isBlank(alt) ? ['alt'] : []), ...(isBlank(linkUrl) || isLink(linkUrl) ? [] : ['linkUrl'])].map((field) => `sections.${index}.images.${at}.${field}`),
    ),
    ...form.questions.flatMap((entry, at) =>
      (['question', 'answer'] as const).filter((field) => isBlank(entry[field])).map((field) => `sections.${index}.questions.${at}.${field}`),
    ),
  ])
