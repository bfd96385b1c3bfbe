<script setup lang="ts">
import type { Palette } from '@/shop/palette'
import { isColor, poorContrasts, ROLES } from './themeForm'

defineProps<{ name: string; label: string }>()
const palette = defineModel<Palette>({ required: true })

function set(role: keyof Palette, text: string) {
  palette.value = {
    ...palette.value,
    [role]: text
      .trim()
      .toLowerCase()
      .replace(/^(?=[\da-f]{6}$)/, '#'),
  }
}
</script>

<template>
  <fieldset class="min-w-0">
    <legend class="sr-only">{{ label }}</legend>
    <div class="grid grid-cols-3 gap-2">
      <UFormField
        v-for="role in ROLES"
        :key="role"
        :name="`theme.${name}.${role}`"
        :label="$t(`consoleThemes.${role}`)"
      >
        <input
          type="color"
          :value="isColor(palette[role]) ? palette[role] : '#000000'"
          class="block h-10 w-full cursor-pointer"
          :aria-label="$t('consoleThemes.pick', { role: $t(`consoleThemes.${role}`) })"
          @input="set(role, ($event.target as HTMLInputElement).value)"
        />
        <UInput
          :model-value="palette[role]"
          spellcheck="false"
          class="mt-1 w-full"
          @update:model-value="set(role, $event)"
        />
      </UFormField>
    </div>
    <div role="status" class="text-warning">
      <p v-for="{ role, ratio } in poorContrasts(palette)" :key="role" class="mt-2">
        {{ $t(`consoleThemes.contrast.${role}`, { ratio: ratio.toLocaleString($i18n.locale) }) }}
      </p>
    </div>
  </fieldset>
</template>
