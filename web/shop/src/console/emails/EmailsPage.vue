<script setup lang="ts">
import { useToast } from '@nuxt/ui/composables/useToast'
import { useMutation, useQuery } from '@urql/vue'
import { watchDebounced } from '@vueuse/core'
import { computed, reactive, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useSession } from '@/account/useSession'
import { useAction } from '@/graphql/useAction'
import { useShop } from '@/shop/useShop'
import ActionErrors from '@/ui/ActionErrors.vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import SelectField from '@/ui/SelectField.vue'
import TextField from '@/ui/TextField.vue'
import ReadOnlyUnless from '../parts/access/ReadOnlyUnless.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import { useLeaveWarning } from '../parts/forms/useLeaveWarning'
import PageHead from '../parts/layout/PageHead.vue'
import { EmailTextsQuery, RenderEmailMutation, SaveEmailTextsMutation } from './documents'
import EmailFrame from './EmailFrame.vue'

const PLACEHOLDERS = { name: '{name}', firstName: '{first_name}', shop: '{shop}', order: '{order}' }

const { t, tm, locale } = useI18n()
const { can, user } = useSession()
const { shop } = useShop()
const toast = useToast()
const { data, error, executeQuery } = useQuery({ query: EmailTextsQuery, variables: {}, requestPolicy: 'network-only' })
const { run, pending, userErrors, fault } = useAction(SaveEmailTextsMutation)
const { executeMutation, data: rendered, error: renderFault, fetching } = useMutation(RenderEmailMutation)
const form = reactive({
  template: 'order_confirmed',
  language: String(shop.value.languages[0]),
  subject: '',
  opening: '',
})
const savedOf = (template: string) =>
  data.value?.shop.emailTexts?.find((text) => text.template === template && text.language === form.language)
const saved = computed(() => savedOf(form.template) ?? { subject: '', opening: '' })
const templates = computed(() =>
  Object.keys(tm('consoleEmails.templates')).map((value) => ({
    value,
    text: t(`consoleEmails.templates.${value}`) + (savedOf(value) ? ` (${t('consoleEmails.edited')})` : ''),
  })),
)
const languages = computed(() =>
  shop.value.languages.map((value) => ({
    value,
    text: new Intl.DisplayNames(locale.value, { type: 'language' }).of(value) ?? value,
  })),
)
const mayLeave = useLeaveWarning(() => form.subject !== saved.value.subject || form.opening !== saved.value.opening)
/** Takes the wrong placeholder and the allowed ones from the server's English message. */
const errors = computed(() =>
  (userErrors.value.length ? userErrors.value : (rendered.value?.renderEmail.userErrors ?? [])).map((error) => {
    const [, wrong, allowed] = /placeholder, (.*); this email has (.*)/.exec(error.message) ?? []
    return wrong ? { ...error, message: t('consoleEmails.unknown', { wrong, allowed }) } : error
  }),
)
const preview = ref<{ subject: string; html: string }>()
/** Resets the lists after a refused change. */
const refusals = ref(0)
const choose = (choice: Partial<typeof form>) => (mayLeave() ? Object.assign(form, choice) : refusals.value++)

async function render({ send } = { send: false }) {
  userErrors.value = []
  const result = (await executeMutation({ input: { wording: { ...form }, send } })).data?.renderEmail.preview
  preview.value = result ?? preview.value
  if (result && send)
    toast.add({ title: t('consoleEmails.sent', { address: user.value?.email }), icon: 'i-lucide-check' })
}

async function save() {
  if (!(await run({ emailTexts: [{ ...form }] }))) return
  toast.add({ title: t('consoleEmails.saved'), icon: 'i-lucide-check' })
  await executeQuery()
}

watch(saved, ({ subject, opening }) => Object.assign(form, { subject, opening }))
watchDebounced(form, () => can('SETTINGS_WRITE') && render(), { debounce: 500, immediate: true })
</script>

<template>
  <PageHead :title="$t('consoleEmails.title')" :text="$t('consoleEmails.lead')" />
  <FaultNotice v-if="error" :fault="error" @retry="executeQuery()" />
  <div v-else-if="data" class="grid items-start gap-8 lg:grid-cols-[22rem_minmax(0,1fr)]">
    <div :key="refusals" class="min-w-0 space-y-5">
      <SelectField
        :model-value="form.template"
        :label="$t('consoleEmails.email')"
        :options="templates"
        large
        @update:model-value="choose({ template: $event })"
      />
      <SelectField
        :model-value="form.language"
        :label="$t('consoleEmails.language')"
        :options="languages"
        large
        @update:model-value="choose({ language: $event })"
      />
      <ReadOnlyUnless permission="SETTINGS_WRITE">
        <form class="space-y-5" @submit.prevent="save">
          <TextField
            v-model="form.subject"
            name="subject"
            :label="$t('consoleEmails.subject')"
            :placeholder="preview?.subject"
            maxlength="150"
            optional
          />
          <UFormField
            :label="$t('consoleEmails.opening')"
            :help="$t('consoleEmails.help', PLACEHOLDERS)"
            :hint="$t('ui.optional')"
          >
            <UTextarea
              v-model="form.opening"
              :rows="6"
              :placeholder="$t('consoleEmails.example', PLACEHOLDERS)"
              maxlength="2000"
              class="w-full"
            />
          </UFormField>
          <ActionErrors domain="consoleEmails" :errors="errors" :fault="fault ?? renderFault" />
          <UButton type="submit" :loading="pending" class="mr-3">{{ $t('console.save') }}</UButton>
          <SecondaryButton :disabled="fetching" @click="render({ send: true })">
            {{ $t('consoleEmails.send') }}
          </SecondaryButton>
        </form>
      </ReadOnlyUnless>
    </div>
    <EmailFrame v-if="preview" :html="preview.html" />
  </div>
</template>
