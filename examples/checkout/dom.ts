// Templates and form events. Replace this file with the framework of your choice.

/** Markup that `html` inserts unescaped. Of the API's fields, only `html` and `descriptionHtml` are safe to wrap in it. */
export class Markup {
  readonly source: string

  constructor(source: string) {
    this.source = source
  }
}

type Content = Markup | string | number | false | null | undefined | Content[]

function serialize(content: Content): string {
  if (content instanceof Markup) return content.source
  if (Array.isArray(content)) return content.map(serialize).join('')
  return content === false ? '' : String(content ?? '').replace(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`)
}

/** A template that escapes its values. Always put an attribute's value in quotes. */
export const html = (parts: TemplateStringsArray, ...values: Content[]) => new Markup(String.raw({ raw: parts }, ...values.map(serialize)))

export function render(selector: string, content: Content) {
  const target = document.querySelector(selector)
  if (target) target.innerHTML = serialize(content)
}

export function showError(error: unknown, parent = document.querySelector('main')) {
  parent?.insertAdjacentHTML('beforeend', html`<p role="alert">${error instanceof Error ? error.message : String(error)}</p>`.source)
  parent?.lastElementChild?.scrollIntoView({ block: 'nearest' })
}

/** Returns the value of a form's field, or '' if there is none. */
export type Values = (name: string) => string

/** Handles an event of forms or their fields, and shows the handler's error. A busy form cannot be submitted. */
export function on(type: 'submit' | 'change', selector: string, handle: (value: Values) => unknown) {
  for (const element of document.querySelectorAll(selector)) {
    const form = element.closest('form') as HTMLFormElement
    element.addEventListener(type, async (event) => {
      event.preventDefault()
      if (type === 'submit' && form.ariaBusy) return
      document.querySelector('[role=alert]')?.remove()
      form.ariaBusy = 'true'
      try {
        await handle((name) => String(new FormData(form).get(name) ?? ''))
      } catch (error) {
        showError(error, form.closest('section') ?? undefined)
      } finally {
        form.ariaBusy = null
      }
    })
  }
}
