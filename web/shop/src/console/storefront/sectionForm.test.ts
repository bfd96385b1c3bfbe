import { expect, it } from 'vitest'
import { completedUrl, isLink } from './links'
import { formOf, invalidFields, previewInputOf } from './sectionForm'

it('previews unfinished links and questions, but does not save them', () => {
  const sections = [
    formOf({ kind: 'HERO', link: { title: 'Bikes', url: 'bik' } }),
    formOf({ kind: 'FAQ', questions: [{ question: 'When?', answer: ' ' }, { question: '', answer: 'Soon' }] }),
    formOf({ kind: 'PRODUCT_ROW' }),
  ]
  expect(invalidFields(sections)).toEqual(['sections.0.link.url', 'sections.1.questions.0.answer', 'sections.1.questions.1.question'])
  expect(sections.map(previewInputOf)).toMatchObject([{ link: { url: '/' } }, { questions: [{ answer: '…' }] }, { link: null, heading: null }])
})

it('accepts only paths and http, https and mailto URLs as links', () => {
  const valid = ['/', ' /pages/about ', 'HTTPS://shop.example/a?b', 'mailto:a@shop.example']
  expect([...valid, '', 'about', '//shop.example', '/a b', 'https://', 'ftp://shop.example'].filter(isLink)).toEqual(valid)
  expect(['shop.example/a', 'a@shop.example', 'bikes'].map(completedUrl)).toEqual(['https://shop.example/a', 'mailto:a@shop.example', null])
})

it('previews an image without alt text or with an unfinished link, but does not save it', () => {
  const gallery = formOf({ kind: 'GALLERY', images: [{ url: '/pictures/a.png', alt: '', caption: null, linkUrl: 'te' }] })
  expect(invalidFields([gallery])).toEqual(['sections.0.images.0.alt', 'sections.0.images.0.linkUrl'])
  expect(previewInputOf(gallery).images).toEqual([{ url: '/pictures/a.png', alt: '…', caption: null, linkUrl: null }])
})
