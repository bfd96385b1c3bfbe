<script setup lang="ts">
import { reactive, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRoute, useRouter } from 'vue-router'
import { LOCALES, languageName } from '@/app/i18n/locales'
import { generalErrors } from '@/graphql/errors'
import { useAction } from '@/graphql/useAction'
import { useShop } from '@/shop/useShop'
import ActionErrors from '@/ui/ActionErrors.vue'
import FieldForm from '@/ui/FieldForm.vue'
import SelectField from '@/ui/SelectField.vue'
import TextField from '@/ui/TextField.vue'
import { CreateFirstAdminMutation, SetFirstLanguageMutation } from './setupDocuments'
import { useAccountRules } from './useAccountRules'
import { useLinkEntry } from './useAdmission'

/** Creates the first admin: with the token of a setup link, or without one for the demo admin. */
const route = useRoute()
const router = useRouter()
const { tryWith, pending, errors, fault } = useLinkEntry(CreateFirstAdminMutation)
const rulesOf = useAccountRules()
const form = reactive({ email: '', username: '', password: '' })

const { shop, refresh } = useShop()
const { run: setLanguage } = useAction(SetFirstLanguageMutation)
/** The server's default is English and German, on which older shops rely. A new shop chooses one language here. */
const asksLanguage = shop.value.name !== '' && !shop.value.live && shop.value.languages.join() === 'en,de'
const language = ref<string>(useI18n().locale.value)
const languages = LOCALES.map((value) => ({ value, lang: value, text: languageName(value) }))

async function submit() {
  const token = new URLSearchParams(route.hash.slice(1)).get('token')
  const isDone = await tryWith({
    token,
    email: form.email.trim(),
    username: form.username.trim(),
    password: form.password,
  })
  if (!isDone) return
  if (asksLanguage && (await setLanguage({ languages: [language.value] }))) await refresh()
  // Replaced, so that the token leaves the history.
  await router.replace('/console/setup')
}
</script>

<template>
  <div class="page py-14 sm:py-20">
    <div class="max-w-sm">
      <h1 class="text-title font-semibold text-highlighted">{{ $t('account.setup.title') }}</h1>
      <p class="mt-4 text-muted">{{ $t('account.setup.lead') }}</p>
      <FieldForm
        :state="form"
        domain="account"
        :errors="errors"
        :rules="() => rulesOf(form)"
        class="mt-8"
        @submit="submit"
      >
        <TextField v-model="form.email" name="email" :label="$t('account.email')" type="email" autocomplete="email" />
        <TextField v-model="form.username" name="username" :label="$t('account.username')" autocomplete="username" />
        <TextField
          v-model="form.password"
          name="password"
          :label="$t('account.password')"
          :help="$t('account.passwordHelp')"
          type="password"
          autocomplete="new-password"
        />
        <div v-if="asksLanguage">
          <SelectField v-model="language" :label="$t('account.setup.language')" :options="languages" large />
          <p class="mt-2 text-sm text-muted">{{ $t('account.setup.languageHelp') }}</p>
        </div>
        <ActionErrors :errors="generalErrors(errors)" :fault="fault" domain="account" />
        <UButton type="submit" size="xl" block :loading="pending">{{ $t('account.setup.create') }}</UButton>
      </FieldForm>
    </div>
  </div>
</template>
