<script setup lang="ts">
import { computed, nextTick, reactive, ref, useTemplateRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRoute } from 'vue-router'
import { useSession } from '@/account/useSession'
import { generalErrors } from '@/graphql/errors'
import { useAction } from '@/graphql/useAction'
import { useShop } from '@/shop/useShop'
import ActionErrors from '@/ui/ActionErrors.vue'
import FieldForm from '@/ui/FieldForm.vue'
import TextField from '@/ui/TextField.vue'
import { useFormat } from '@/ui/useFormat'
import { SubmitWithdrawalMutation } from './documents'
import { invalidFields } from './withdrawalForm'

/** The withdrawal form: the details, a separate confirmation, and the receipt. It needs no login. */
const FIELDS = ['name', 'orderNumber', 'email'] as const

const { t, locale } = useI18n()
const { region } = useFormat()
const { shop } = useShop()
const { user } = useSession()
const { order } = useRoute().query
const { run, pending, userErrors, fault, payload } = useAction(SubmitWithdrawalMutation)

const form = reactive({ name: '', orderNumber: typeof order === 'string' ? order : '', email: '' })
watch(user, (known) => (form.email ||= known?.email ?? ''), { immediate: true })
const rules = () => invalidFields(form).map((name) => ({ name, message: t(`pages.errors.${name}`) }))

const isConfirming = ref(false)
const receipt = computed(() => payload.value?.receipt)
const receivedAt = computed(() => {
  const format = new Intl.DateTimeFormat(region.value, {
    dateStyle: 'long',
    timeStyle: 'long',
    timeZone: shop.value.timeZone,
  })
  return receipt.value ? format.format(new Date(receipt.value.receivedAt)) : ''
})
const step = computed(() => (receipt.value ? 'received' : isConfirming.value ? 'review' : 'details'))

const heading = useTemplateRef('heading')
watch(step, async () => {
  await nextTick()
  // A form with errors focuses its first invalid field.
  if (userErrors.value.length === 0) heading.value?.focus()
})

function review() {
  userErrors.value = []
  isConfirming.value = true
}

async function confirm() {
  await run({ ...form, language: locale.value })
  if (userErrors.value.some(({ field }) => field?.length)) isConfirming.value = false
}

const print = () => window.print()
</script>

<template>
  <div class="page py-14 sm:py-20">
    <div class="max-w-md">
      <h1 class="text-title font-semibold text-highlighted">{{ $t('pages.withdrawal.title') }}</h1>
      <p v-if="!shop.withdrawalForm" class="mt-4 text-muted">{{ $t('pages.errors.WITHDRAWAL_FORM_DISABLED') }}</p>
      <template v-else>
        <h2 ref="heading" tabindex="-1" class="mt-8 text-lg font-semibold text-highlighted outline-none">
          {{ $t(`pages.withdrawal.${step}`) }}
        </h2>
        <FieldForm
          v-if="step === 'details'"
          :state="form"
          domain="pages"
          :errors="userErrors"
          :rules="rules"
          class="mt-5"
          @submit="review"
        >
          <TextField v-model="form.name" name="name" :label="$t('pages.withdrawal.name')" autocomplete="name" />
          <TextField
            v-model="form.orderNumber"
            name="orderNumber"
            :label="$t('pages.withdrawal.orderNumber')"
            :help="$t('pages.withdrawal.orderNumberHelp')"
          />
          <TextField
            v-model="form.email"
            name="email"
            :label="$t('pages.withdrawal.email')"
            type="email"
            autocomplete="email"
          />
          <UButton type="submit" size="xl" block>{{ $t('pages.withdrawal.continue') }}</UButton>
        </FieldForm>
        <template v-else>
          <p class="mt-4 text-toned">{{ $t('pages.withdrawal.statement') }}</p>
          <dl class="mt-4 space-y-3 border-y border-default py-4 wrap-anywhere">
            <div v-for="field in FIELDS" :key="field">
              <dt class="text-sm text-muted">{{ $t(`pages.withdrawal.${field}`) }}</dt>
              <dd>{{ form[field] }}</dd>
            </div>
            <div v-if="receipt">
              <dt class="text-sm text-muted">{{ $t('pages.withdrawal.receivedAt') }}</dt>
              <dd>{{ receivedAt }}</dd>
            </div>
          </dl>
          <template v-if="receipt">
            <p class="mt-4 text-toned">
              {{ $t(receipt.emailed ? 'pages.withdrawal.emailed' : 'pages.withdrawal.notEmailed') }}
            </p>
            <UButton color="neutral" variant="outline" class="mt-6 print:hidden" @click="print">
              {{ $t('pages.withdrawal.print') }}
            </UButton>
          </template>
          <template v-else>
            <ActionErrors :errors="generalErrors(userErrors)" :fault="fault" domain="pages" class="mt-5" />
            <div class="mt-6 flex flex-wrap gap-3">
              <UButton size="xl" :loading="pending" @click="confirm">{{ $t('pages.withdrawal.confirm') }}</UButton>
              <UButton size="xl" color="neutral" variant="ghost" :disabled="pending" @click="isConfirming = false">
                {{ $t('pages.withdrawal.change') }}
              </UButton>
            </div>
          </template>
        </template>
      </template>
    </div>
  </div>
</template>
