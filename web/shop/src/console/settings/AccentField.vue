<script setup lang="ts">
import { computed } from 'vue'
import { shadeOf } from '@/shop/accent'
import { DEFAULT_ACCENT } from '@/shop/branding'
import TextField from '@/ui/TextField.vue'
import { isColor } from './settingsForm'

/** The accent colour, with a preview of the shades that both themes derive from it. */
const color = defineModel<string>({ required: true })

const THEMES = ['light', 'dark'] as const
const shown = computed({
  get: () => (isColor(color.value) ? color.value.trim().toLowerCase() : DEFAULT_ACCENT),
  set: (picked) => (color.value = picked),
})
</script>

<template>
  <div class="space-y-3">
    <TextField
      v-model="color"
      name="accentColor"
      :label="$t('consoleSettings.fields.accentColor')"
      :help="$t('consoleSettings.help.accentColor')"
      class="max-w-32"
    />
    <div class="flex flex-wrap items-center gap-3">
      <input
        v-model="shown"
        type="color"
        class="size-11 cursor-pointer"
        :aria-label="$t('consoleSettings.accent.pick')"
      />
      <p
        v-for="theme in THEMES"
        :key="theme"
        class="flex items-center gap-3 rounded-md border border-default bg-default p-2 text-sm font-medium"
        :class="theme"
        :style="{ '--ui-primary': shadeOf(shown, theme) }"
      >
        <span class="rounded-md bg-primary px-2.5 py-1 text-inverted">{{ $t('consoleSettings.accent.button') }}</span>
        <span class="text-primary">{{ $t(`consoleSettings.accent.${theme}`) }}</span>
      </p>
    </div>
  </div>
</template>
