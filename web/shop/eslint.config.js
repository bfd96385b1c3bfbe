import vueI18n from '@intlify/eslint-plugin-vue-i18n'
import vue from 'eslint-plugin-vue'
import typescript from 'typescript-eslint'

export default typescript.config(
  { ignores: ['node_modules', 'screenshots', 'src/graphql/generated', 'src/ui/nuxt-ui.d.ts', 'public'] },
  {
    files: ['**/*.js'],
    languageOptions: {
      globals: { console: 'readonly', URL: 'readonly', document: 'readonly' },
    },
  },
  {
    files: ['src/**/*.{ts,vue}', 'scripts/*.ts', 'vite.config.ts'],
    extends: [...typescript.configs.strict, ...vue.configs['flat/recommended'], ...vueI18n.configs.recommended],
    languageOptions: { parserOptions: { parser: typescript.parser } },
    settings: {
      'vue-i18n': {
        // texts.test.ts checks that the other languages have the same keys.
        localeDir: './src/**/i18n/en.json',
        messageSyntaxVersion: '^11.0.0',
      },
    },
    rules: {
      // Prettier decides the layout.
      ...vue.configs['no-layout-rules'].rules,
      // All visible and spoken text must be translated.
      '@intlify/vue-i18n/no-raw-text': [
        'error',
        {
          attributes: { '/.+/': ['title', 'label', 'aria-label', 'placeholder', 'alt', 'description'] },
          ignorePattern: '^[\\s\\d·→×/:#%+−–—•()]*$',
        },
      ],
      '@intlify/vue-i18n/no-missing-keys': 'error',
      '@intlify/vue-i18n/no-dynamic-keys': 'off',
      // HTML from data can contain scripts.
      'vue/no-v-html': 'error',
      'vue/component-api-style': ['error', ['script-setup']],
      'vue/block-lang': ['error', { script: { lang: 'ts' } }],
      'vue/block-order': ['error', { order: ['script', 'template', 'style'] }],
      'vue/define-macros-order': 'error',
      'vue/no-undef-components': ['error', { ignorePatterns: ['^U[A-Z]'] }],
      'vue/no-unused-refs': 'error',
      'vue/prefer-true-attribute-shorthand': 'error',
      'vue/html-self-closing': ['error', { html: { void: 'always' } }],
      'vue/require-default-prop': 'off',
      // The type check reports these: noUnusedLocals and noUnusedParameters.
      '@typescript-eslint/no-unused-vars': 'off',
      '@typescript-eslint/consistent-type-imports': 'error',
      'max-lines': ['error', 500],
      'max-lines-per-function': ['error', { max: 70, skipComments: true, skipBlankLines: true }],
    },
  },
  {
    files: ['src/**/*.test.ts'],
    rules: { 'max-lines-per-function': 'off' },
  },
)
