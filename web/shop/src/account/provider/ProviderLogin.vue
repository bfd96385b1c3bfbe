<script setup lang="ts">
import { computed, onMounted, ref, watch } from 'vue'
import { RouterLink } from 'vue-router'
import ActionErrors from '@/ui/ActionErrors.vue'
import FieldForm from '@/ui/FieldForm.vue'
import TextField from '@/ui/TextField.vue'
import CodeField from '../CodeField.vue'
import { useCodeStep } from '../useCodeStep'
import { useProviderLogin } from './useProviderLogin'

defineProps<{ name: string }>()
const emit = defineEmits<{ entered: [] }>()
/** Whether the browser is back from the provider, and that login is not over. */
const isReturning = defineModel<boolean>('returning', { required: true })
const { begin, resume, complete, errors, fault, pending } = useProviderLogin(() => emit('entered'))
const { needsCode, code, totpCode, shownErrors: unanswered } = useCodeStep(errors)
const needsPassword = ref(false)
const password = ref('')
const shownErrors = computed(() =>
  unanswered.value
    .filter((error) => error.code !== 'PASSWORD_REQUIRED')
    .map((error) =>
      error.field?.at(-1) === 'password' ? { ...error, code: 'INVALID_CREDENTIALS', field: null } : error,
    ),
)
watch(errors, (all) => (needsPassword.value ||= all.some((error) => error.code === 'PASSWORD_REQUIRED')))
/** The technical cause, which the shopper can pass on to the shop. */
const reason = computed(
  () => errors.value.find((error) => ['PROVIDER_LOGIN_FAILED', 'INVALID_ID_TOKEN'].includes(error.code))?.message,
)

async function submit() {
  isReturning.value = await complete(totpCode.value, password.value || undefined)
}

onMounted(async () => {
  if (isReturning.value) isReturning.value = await resume()
})
</script>

<template>
  <FieldForm
    v-if="isReturning && (needsPassword || needsCode)"
    :state="{ password, totpCode: code }"
    domain="account"
    class="mt-8"
    @submit="submit"
  >
    <template v-if="needsPassword">
      <p class="text-muted">{{ $t('account.provider.link', { name }) }}</p>
      <TextField
        v-model="password"
        name="password"
        :label="$t('account.password')"
        type="password"
        autocomplete="current-password"
      />
    </template>
    <CodeField v-if="needsCode" v-model="code" />
    <ActionErrors :errors="shownErrors" :fault="fault" domain="account" />
    <UButton type="submit" size="xl" block :loading="pending">{{ $t('account.login') }}</UButton>
    <RouterLink
      v-if="needsPassword"
      :to="{ name: 'forgotten-password' }"
      class="text-sm text-muted underline underline-offset-4"
    >
      {{ $t('account.forgotten.link') }}
    </RouterLink>
  </FieldForm>
  <div v-else class="mt-8 space-y-4">
    <UButton color="neutral" variant="outline" size="xl" block :loading="pending || isReturning" @click="begin">
      {{ $t('account.provider.logIn', { name }) }}
    </UButton>
    <div v-if="shownErrors.length > 0 || fault">
      <ActionErrors :errors="shownErrors" :fault="fault" domain="account" />
      <p v-if="reason" lang="en" class="border-l-2 border-error pb-1 pl-4 text-sm wrap-anywhere text-muted">
        {{ reason }}
      </p>
    </div>
    <p v-if="!isReturning" class="flex items-center gap-4 text-sm text-muted">
      <span class="grow border-t border-default" />
      {{ $t('account.provider.or') }}
      <span class="grow border-t border-default" />
    </p>
  </div>
</template>
