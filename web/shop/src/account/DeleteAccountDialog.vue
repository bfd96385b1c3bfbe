<script setup lang="ts">
import { computed, reactive } from 'vue'
import { useRouter } from 'vue-router'
import { generalErrors } from '@/graphql/errors'
import type { Account } from '@/graphql/session'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import FieldForm from '@/ui/FieldForm.vue'
import TextField from '@/ui/TextField.vue'
import { isSameEmail } from './accountRules'
import { DeleteAccountMutation } from './documents'
import { tellTabs } from './sessionTabs'
import { useSession } from './useSession'

const props = defineProps<{ user: Account; hasPassword: boolean }>()
const open = defineModel<boolean>('open', { required: true })

const router = useRouter()
const { adopt } = useSession()
const { run, userErrors, fault, pending } = useAction(DeleteAccountMutation)
const form = reactive({ typed: '', password: '' })

/** Deletion is permanent, so it needs a typed confirmation. */
const isConfirmed = computed(
  () => isSameEmail(form.typed, props.user.email) && (!props.hasPassword || form.password !== ''),
)

async function submit() {
  const payload = await run(props.hasPassword ? { password: form.password } : {})
  if (!payload?.done) return
  open.value = false
  adopt(null)
  tellTabs('logout')
  await router.push({ name: 'home' })
}
</script>

<template>
  <UModal v-model:open="open" :title="$t('account.deleteTitle')" :description="$t('account.deleteWarning')">
    <template #body>
      <FieldForm :state="form" domain="account.deletion" :errors="userErrors" @submit="submit">
        <TextField
          v-model="form.typed"
          name="typed"
          :label="$t('account.typeEmail', { email: user.email })"
          autocomplete="off"
          spellcheck="false"
        />
        <TextField
          v-if="hasPassword"
          v-model="form.password"
          name="password"
          :label="$t('account.password')"
          type="password"
          autocomplete="current-password"
        />
        <ActionErrors :errors="generalErrors(userErrors)" :fault="fault" domain="account" />
        <div class="flex flex-wrap justify-end gap-3">
          <UButton color="neutral" variant="outline" size="lg" @click="open = false">{{ $t('account.keep') }}</UButton>
          <UButton type="submit" color="error" size="lg" :disabled="!isConfirmed" :loading="pending">
            {{ $t('account.deleteForGood') }}
          </UButton>
        </div>
      </FieldForm>
    </template>
  </UModal>
</template>
