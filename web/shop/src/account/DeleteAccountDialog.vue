<script setup lang="ts">
import { computed, reactive } from 'vue'
import { generalErrors } from '@/graphql/errors'
import type { Account } from '@/graphql/session'
import ActionErrors from '@/ui/ActionErrors.vue'
import FieldForm from '@/ui/FieldForm.vue'
import TextField from '@/ui/TextField.vue'
import { useFormat } from '@/ui/useFormat'
import { isSameEmail } from './accountRules'
import { useDeletion } from './useDeletion'

const props = defineProps<{ user: Account; hasPassword: boolean }>()
const open = defineModel<boolean>('open', { required: true })

const { date } = useFormat()
const { delays, delaysFault, retry, isUnverified, sendsEmail, remove, userErrors, fault, pending } = useDeletion()
const form = reactive({ typed: '', password: '' })

/** Deletion is permanent, so it needs a typed confirmation. */
const isConfirmed = computed(
  () => isSameEmail(form.typed, props.user.email) && (!props.hasPassword || form.password !== ''),
)
const submit = () => remove(props.hasPassword ? form.password : undefined)
</script>

<template>
  <UModal v-model:open="open" :title="$t('account.deleteTitle')" :description="$t('account.deleteWarning')">
    <template #body>
      <FieldForm :state="form" domain="account.deletion" :errors="userErrors" @submit="submit">
        <ul class="list-disc space-y-1 pl-5 text-sm wrap-anywhere text-toned">
          <li>{{ $t('account.deletion.atOnce') }}</li>
          <li>{{ $t('account.deletion.erased') }}</li>
          <li v-if="isUnverified">{{ $t('account.deletion.unverified', { email: user.email }) }}</li>
          <li>{{ $t('account.deletion.invoices') }}</li>
        </ul>
        <div role="status" class="border-l-2 pl-4 text-sm" :class="delaysFault ? 'border-error' : 'border-accented'">
          <template v-if="delaysFault">
            <p class="text-error">{{ $t('account.deletion.unknown') }}</p>
            <UButton color="neutral" variant="outline" class="mt-2" @click="retry">{{ $t('ui.retry') }}</UButton>
          </template>
          <USkeleton v-else-if="!delays" class="h-5 w-full" aria-hidden="true" />
          <p v-else-if="delays.length === 0">{{ $t('account.deletion.noDelay') }}</p>
          <template v-else>
            <p class="font-medium text-highlighted">{{ $t('account.deletion.waits') }}</p>
            <ul class="mt-1">
              <li v-for="{ orderId, orderNumber, reason, until } in delays" :key="orderId">
                {{ $t(`account.deletion.reasons.${reason}`, { number: orderNumber, date: until && date(until) }) }}
              </li>
            </ul>
            <p v-if="sendsEmail" class="mt-1 text-muted">{{ $t('account.deletion.meanwhile') }}</p>
          </template>
        </div>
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
          <UButton type="submit" color="error" size="lg" :disabled="!isConfirmed || !delays" :loading="pending">
            {{ $t('account.deleteForGood') }}
          </UButton>
        </div>
      </FieldForm>
    </template>
  </UModal>
</template>
