<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import type { ThemeMessage } from '@/app/theme/preview'
import { useAction } from '@/graphql/useAction'
import { shadeOf } from '@/shop/accent'
import type { Palette } from '@/shop/palette'
import { useShop } from '@/shop/useShop'
import ActionErrors from '@/ui/ActionErrors.vue'
import FieldForm from '@/ui/FieldForm.vue'
import SelectField from '@/ui/SelectField.vue'
import TextField from '@/ui/TextField.vue'
import ReadOnlyUnless from '../parts/access/ReadOnlyUnless.vue'
import { useLacks } from '../parts/access/useLacks'
import QuietButton from '../parts/buttons/QuietButton.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import { useLeaveWarning } from '../parts/forms/useLeaveWarning'
import FormSection from '../products/FormSection.vue'
import CheckField from '../settings/CheckField.vue'
import ImageField from '../settings/ImageField.vue'
import { placeErrors } from '../settings/settingsForm'
import LinkPicker from '../storefront/LinkPicker.vue'
import { isLink } from '../storefront/links'
import PreviewFrame from '../storefront/PreviewFrame.vue'
import { darkColorsAfter, darkColorsOf } from './brand'
import { PublishThemeMutation } from './documents'
import FileButton from './FileButton.vue'
import PaletteFields from './PaletteFields.vue'
import ThemeChoice from './ThemeChoice.vue'
import { changesOf, CHOICES, FONT_FILES, formOf, inputOf, isColor, PALETTES, ROLES } from './themeForm'
import type { ThemedShop } from './themeForm'
import { useThemeFiles } from './useThemeFiles'

const props = defineProps<{ shop: ThemedShop }>()
const { t } = useI18n()
const isReadOnly = useLacks('SETTINGS_WRITE')
const saved = shallowRef(formOf(props.shop))
const form = ref(formOf(props.shop))
const { run, pending, userErrors, fault } = useAction(PublishThemeMutation)
const { addFont, importTheme, exportTheme, problem, upload } = useThemeFiles(form)

const isDirty = computed(() => Object.keys(changesOf(form.value, saved.value)).length > 0)
const colors = computed(() =>
  PALETTES.flatMap((name) => ROLES.map((role) => [`theme.${name}.${role}`, form.value[name][role]] as const)),
)
const state = computed(() => {
  const { announcement, announcementUrl, customCss } = form.value
  const texts = {
    'theme.announcement': announcement,
    'theme.announcementUrl': announcementUrl,
    'theme.customCss': customCss,
  }
  return { ...texts, ...Object.fromEntries(colors.value) }
})
const errors = computed(() => placeErrors(userErrors.value, state.value))
const isAdjusted = computed(
  () => !form.value.hasPalette && shadeOf(form.value.colors.accent, 'light') !== form.value.colors.accent,
)

/** A narrow screen shows either the fields or the preview. */
const showsPreview = ref(false)
/** The preview shows the palette that was edited last. */
const shown = ref<(typeof PALETTES)[number]>('colors')
const message = computed(() => {
  if (colors.value.some(([, color]) => !isColor(color))) return undefined
  const { logoUrl, hasPalette, announcementUrl, ...theme } = form.value
  const palette = hasPalette ? theme[theme.darkMode ? shown.value : 'colors'] : null
  const link = isLink(announcementUrl) ? announcementUrl : null
  return JSON.stringify({
    type: 'theme',
    logoUrl,
    theme: { ...theme, announcementUrl: link, colors: palette, darkColors: palette },
  } satisfies ThemeMessage)
})

/** The dark colours that last followed the accent. Typing passes through texts that are no colour. */
let derived = darkColorsOf(form.value.colors.accent)
function setPalette(name: (typeof PALETTES)[number], palette: Palette) {
  const darkColors = name === 'colors' ? darkColorsAfter(form.value, palette.accent, derived) : palette
  if (name === 'colors' && darkColors !== form.value.darkColors) derived = darkColors
  form.value = { ...form.value, darkColors, [name]: palette, hasPalette: true }
}

function rules() {
  const url = form.value.announcementUrl.trim()
  const invalid: { name: string; message: string }[] = colors.value
    .filter(([, color]) => !isColor(color))
    .map(([name]) => ({ name, message: t('consoleThemes.errors.color') }))
  if (url && !isLink(url))
    invalid.push({ name: 'theme.announcementUrl', message: t('consoleThemes.errors.announcementUrl') })
  showsPreview.value &&= invalid.length === 0
  return invalid
}

async function publish() {
  const sent = { ...form.value }
  const shop = isDirty.value && (await run(inputOf(sent, saved.value)))?.shop
  showsPreview.value &&= errors.value.atFields.length === 0
  if (!shop) return
  saved.value = formOf(shop)
  form.value = { ...saved.value, ...changesOf(form.value, sent) }
  await useShop().refresh()
}

useLeaveWarning(() => isDirty.value)
</script>

<template>
  <FieldForm :state="state" domain="consoleThemes" :errors="errors.atFields" :rules="rules" @submit="publish">
    <div class="sticky top-0 z-30 space-y-3 border-y border-default bg-default py-2.5">
      <div class="flex flex-wrap items-center gap-2 text-sm">
        <p role="status" class="grow text-toned max-sm:w-full">
          {{
            $t(
              `consoleStorefront.status.${pending || upload.pending.value ? 'saving' : isDirty ? 'unsaved' : 'published'}`,
            )
          }}
        </p>
        <QuietButton v-if="isDirty" @click="form = { ...saved }">
          {{ $t('consoleProducts.discard') }}
        </QuietButton>
        <SecondaryButton class="lg:hidden" @click="showsPreview = !showsPreview">
          {{ $t(showsPreview ? 'consolePages.write' : 'consolePages.preview') }}
        </SecondaryButton>
        <UButton v-if="!isReadOnly" type="submit">{{ $t('consoleStorefront.publish') }}</UButton>
      </div>
      <p v-if="problem" role="alert" class="text-sm wrap-anywhere text-error">{{ problem }}</p>
      <ActionErrors
        domain="console"
        :errors="[...errors.general, ...upload.userErrors.value]"
        :fault="fault ?? upload.fault.value"
      />
    </div>
    <div class="grid items-start gap-6 lg:grid-cols-[22rem_minmax(0,1fr)]">
      <div class="min-w-0 text-sm" :class="{ 'max-lg:hidden': showsPreview }">
        <ReadOnlyUnless permission="SETTINGS_WRITE">
          <div class="space-y-6">
            <ThemeChoice v-model="form" @click="shown = 'colors'" />
            <FormSection :title="$t('consoleThemes.colors')">
              <template v-for="name in PALETTES" :key="name">
                <CheckField
                  v-if="name === 'darkColors'"
                  v-model="form.darkMode"
                  name="theme.darkMode"
                  :label="$t('consoleThemes.darkMode')"
                />
                <PaletteFields
                  v-if="name === 'colors' || form.darkMode || !ROLES.every((role) => isColor(form[name][role]))"
                  :model-value="form[name]"
                  :name="name"
                  :label="$t(`consoleThemes.${name}`)"
                  @update:model-value="setPalette(name, $event)"
                  @focusin="shown = name"
                />
                <p v-if="name === 'colors' && isAdjusted" class="text-muted">
                  {{ $t('consoleThemes.adjusted') }}
                  <UButton variant="link" class="p-0" @click="form.hasPalette = true">
                    {{ $t('consoleThemes.exact') }}
                  </UButton>
                </p>
              </template>
            </FormSection>
            <FormSection :title="$t('consoleThemes.style')">
              <div class="grid grid-cols-2 gap-3">
                <SelectField
                  v-for="(values, name) in CHOICES"
                  :key="name"
                  v-model="form[name] as string"
                  :label="$t(`consoleThemes.${name}`)"
                  :options="values.map((value) => ({ value, text: $t(`consoleThemes.values.${value}`) }))"
                  large
                />
              </div>
            </FormSection>
            <FormSection :title="$t('consoleThemes.brand')">
              <ImageField
                v-model="form.logoUrl"
                name="logoUrl"
                :label="$t('consoleThemes.logo')"
                :help="$t('consoleThemes.logoHelp')"
              />
              <div v-for="name in FONT_FILES" :key="name" class="flex items-center gap-2 empty:hidden">
                <FileButton
                  v-if="name !== 'boldFontUrl' || form.textFontUrl"
                  accept=".woff2,.woff"
                  @choose="addFont(name, $event)"
                >
                  {{ $t(`consoleThemes.${name}`) }}
                </FileButton>
                <QuietButton
                  v-if="form[name]"
                  :aria-label="$t('consoleThemes.removeFont', { name: $t(`consoleThemes.${name}`) })"
                  @click="form[name] = ''"
                >
                  {{ $t('consoleThemes.remove') }}
                </QuietButton>
              </div>
              <p class="text-muted">{{ $t('consoleThemes.fontHelp') }}</p>
            </FormSection>
            <FormSection :title="$t('consoleThemes.announcementBar')">
              <TextField
                v-model="form.announcement"
                name="theme.announcement"
                :label="$t('consoleThemes.announcement')"
                maxlength="200"
                optional
              />
              <LinkPicker
                v-model="form.announcementUrl"
                name="theme.announcementUrl"
                :label="$t('consoleThemes.announcementUrl')"
              />
            </FormSection>
            <FormSection :title="$t('consoleThemes.advanced')">
              <UFormField
                name="theme.customCss"
                :label="$t('consoleThemes.customCss')"
                :help="$t('consoleThemes.customCssHelp')"
              >
                <UTextarea
                  v-model="form.customCss"
                  :rows="5"
                  spellcheck="false"
                  autocapitalize="off"
                  class="w-full font-mono"
                />
              </UFormField>
              <FileButton accept=".json" class="mr-2" @choose="importTheme">
                {{ $t('consoleThemes.import') }}
              </FileButton>
              <SecondaryButton icon="i-lucide-download" @click="exportTheme">
                {{ $t('consoleThemes.export') }}
              </SecondaryButton>
            </FormSection>
          </div>
        </ReadOnlyUnless>
      </div>
      <PreviewFrame
        :key="saved.customCss"
        src="/preview?theme=1"
        :message="message"
        class="h-[calc(100dvh-7rem)] lg:sticky lg:top-18"
        :class="{ 'max-lg:hidden': !showsPreview }"
      />
    </div>
  </FieldForm>
</template>
