const LOOKUP = 'if (key in Vue)'

/**
 * Vite plugin that removes vue-i18n's check for an export of Vue 3.6. The check uses Vue's namespace as an object, which
 * puts all of Vue into the first visit, with hydration and custom elements.
 * @returns {import('vite').Plugin}
 */
export function shakeVue() {
  return {
    name: 'shake-vue',
    apply: 'build',
    transform: {
      filter: { id: /vue-i18n\.runtime\.mjs$/ },
      handler(code) {
        if (!code.includes(LOOKUP)) this.error('vue-i18n has changed: update or remove this plugin')
        return { code: code.replace(LOOKUP, 'if (false)').replace('Vue[key]', 'null'), map: null }
      },
    },
  }
}
