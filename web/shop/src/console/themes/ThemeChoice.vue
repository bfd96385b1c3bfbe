<script setup lang="ts">
import { SHIPPED } from './shipped'
import { changesOf } from './themeForm'
import type { ThemeForm } from './themeForm'

/** The shipped themes, each in its own colours and fonts. */
const form = defineModel<ThemeForm>({ required: true })

const NO_FILES = { headingFontUrl: '', textFontUrl: '', boldFontUrl: '' }
const withTheme = (name: string) => ({ ...form.value, ...SHIPPED[name], ...NO_FILES, hasPalette: true })
const isChosen = (name: string) => Object.keys(changesOf(withTheme(name), form.value)).length === 0
</script>

<template>
  <ul class="grid grid-cols-2 gap-3">
    <li v-for="({ colors, fonts }, name) in SHIPPED" :key="name">
      <button
        type="button"
        class="block size-full cursor-pointer rounded-md border-t-8 p-3 text-left ring ring-default aria-pressed:ring-3 aria-pressed:ring-primary"
        :style="{ background: colors.background, color: colors.text, borderColor: colors.accent }"
        :data-fonts="fonts"
        :aria-pressed="isChosen(name)"
        @click="form = withTheme(name)"
      >
        <span class="block font-heading text-xl font-semibold">{{ name }}</span>
        <span class="text-xs">{{ $t(`consoleThemes.shipped.${name}`) }}</span>
      </button>
    </li>
  </ul>
</template>
