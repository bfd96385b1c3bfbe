import { toValue } from 'vue'
import type { MaybeRef } from 'vue'
import { useI18n } from 'vue-i18n'

/**
 * Binds a form's fields by name: `<TextField v-bind="field('seller.city')" />`. A field's label is the text below `labels`
 * that has the last part of its name, or else `key`. Its help is the same text below `helps`, if there is one.
 */
export function useFields<Form extends object>(form: MaybeRef<Form>, labels: string, helps?: string) {
  const { t, te } = useI18n()
  // The console falls back to English in the storefront's other languages.
  const textOf = (path: string) => (te(path) || te(path, 'en') ? t(path) : undefined)

  return <Name extends keyof Form & string>(name: Name, key = name.split('.').at(-1)) => ({
    name,
    label: textOf(`${labels}.${key}`) ?? name,
    help: helps && textOf(`${helps}.${key}`),
    modelValue: toValue(form)[name],
    'onUpdate:modelValue': (value: Form[Name]) => (toValue(form)[name] = value),
  })
}
