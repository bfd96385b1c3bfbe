<script setup lang="ts">
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import SelectField from '@/ui/SelectField.vue'
import TextField from '@/ui/TextField.vue'
import type { SettingsForm } from '../settings/settingsForm'
import LinkPicker from './LinkPicker.vue'

const form = defineModel<SettingsForm>('form', { required: true })
const { t } = useI18n()

const options = (...values: string[]) => values.map((value) => ({ value, text: t(`consoleStorefront.theme.${value}`) }))
</script>

<template>
  <div class="space-y-4 text-sm">
    <p class="text-muted">{{ $t('consoleStorefront.theme.lead') }}</p>
    <div class="grid grid-cols-2 gap-3">
      <SelectField
        v-model="form['theme.fonts']"
        :label="$t('consoleStorefront.theme.fonts')"
        :options="options('MODERN', 'CLASSIC', 'ELEGANT', 'FRIENDLY')"
        large
      />
      <SelectField
        v-model="form['theme.corners']"
        :label="$t('consoleStorefront.theme.corners')"
        :options="options('SQUARE', 'SOFT', 'ROUND')"
        large
      />
    </div>
    <TextField
      v-model="form['theme.announcement']"
      name="theme.announcement"
      :label="$t('consoleStorefront.theme.announcement')"
      maxlength="200"
      optional
    />
    <LinkPicker
      v-model="form['theme.announcementUrl']"
      name="theme.announcementUrl"
      :label="$t('consoleStorefront.theme.announcementUrl')"
    />
    <UFormField
      name="theme.customCss"
      :label="$t('consoleStorefront.theme.customCss')"
      :help="$t('consoleStorefront.theme.customCssHelp')"
      :hint="$t('ui.optional')"
    >
      <UTextarea
        v-model="form['theme.customCss']"
        :rows="5"
        spellcheck="false"
        autocapitalize="off"
        class="w-full font-mono"
      />
    </UFormField>
    <p class="flex flex-wrap gap-x-4 gap-y-2 text-primary">
      <RouterLink to="/console/settings#general" class="hover:underline">
        {{ $t('consoleStorefront.theme.brand') }}
      </RouterLink>
      <RouterLink to="/console/settings#password" class="hover:underline">
        {{ $t('consoleSettings.sections.password.title') }}
      </RouterLink>
    </p>
  </div>
</template>
