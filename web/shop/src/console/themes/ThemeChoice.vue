<script setup lang="ts">
import { computed } from 'vue'
import { branded, isBrand } from './brand'
import { SHIPPED } from './shipped'
import { changesOf } from './themeForm'
import type { Look, ThemeForm } from './themeForm'

/** The shipped themes, each in its own fonts and colours, with the brand's accent if there is one. */
const form = defineModel<ThemeForm>({ required: true })

const NO_FILES = { headingFontUrl: '', textFontUrl: '', boldFontUrl: '' }
const looks = computed(() =>
  Object.entries(SHIPPED).map(([name, own]) => ({ name, own, look: branded(own, form.value.colors.accent) })),
)
const formWith = (look: Look) => ({ ...form.value, ...look, ...NO_FILES, hasPalette: true })
const isChosen = (look: Look) => Object.keys(changesOf(formWith(look), form.value)).length === 0
const rebranded = computed(() => looks.value.find(({ look }) => isChosen(look) && isBrand(look.colors.accent)))
</script>

<template>
  <ul class="grid grid-cols-2 gap-3">
    <li v-for="{ name, look } in looks" :key="name">
      <button
        type="button"
        class="block size-full cursor-pointer rounded-md border-t-8 p-3 text-left ring ring-default aria-pressed:ring-3 aria-pressed:ring-primary"
        :style="{ background: look.colors.background, color: look.colors.text, borderColor: look.colors.accent }"
        :data-fonts="look.fonts"
        :aria-pressed="isChosen(look)"
        @click="form = formWith(look)"
      >
        <span class="block font-heading text-xl font-semibold">{{ name }}</span>
        <span class="text-xs">{{ $t(`consoleThemes.shipped.${name}`) }}</span>
      </button>
    </li>
    <li v-if="rebranded" class="col-span-2 text-muted">
      {{ $t('consoleThemes.branded') }}
      <UButton variant="link" class="p-0" @click="form = formWith(rebranded.own)">
        {{ $t('consoleThemes.unbranded') }}
      </UButton>
    </li>
  </ul>
</template>
