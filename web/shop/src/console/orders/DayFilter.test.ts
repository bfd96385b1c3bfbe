import { mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import { createI18n } from 'vue-i18n'
import DayFilter from './DayFilter.vue'
import de from './i18n/de.json'
import en from './i18n/en.json'

it.each(['en', 'de'])('names the time zone of the days, in %s', (locale) => {
  const i18n = createI18n({ legacy: false, locale, messages: { en, de } as never })
  const page = mount(DayFilter, { props: { from: '', to: '' }, global: { plugins: [i18n] } })
  expect(page.text()).toContain('UTC')
  for (const field of page.findAll('input')) expect(field.attributes('aria-label')).toContain('UTC')
})
