<script setup lang="ts">
import { ref, watchEffect } from 'vue'
import { useI18n } from 'vue-i18n'
import { useSendsEmail } from '@/account/useSendsEmail'
import { useSession } from '@/account/useSession'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import PlainButton from '@/ui/PlainButton.vue'
import { RequestStockNotificationMutation } from './documents'

defineProps<{ productId: string }>()
const { locale } = useI18n()
const { user } = useSession()
const sendsEmail = useSendsEmail()
const { run, pending, userErrors, fault, payload } = useAction(RequestStockNotificationMutation)
const email = ref('')
watchEffect(() => (email.value = user.value?.email ?? ''))
</script>

<template>
  <form v-if="sendsEmail" class="mb-6 space-y-3" @submit.prevent="run({ productId, email, language: locale })">
    <label for="stock-email" class="block font-medium text-highlighted">{{ $t('checkout.reminders.ask') }}</label>
    <div class="flex gap-3 max-sm:flex-col">
      <input
        id="stock-email"
        v-model="email"
        type="email"
        required
        maxlength="254"
        autocomplete="email"
        class="plain-input"
        :placeholder="$t('checkout.contact.email')"
      />
      <PlainButton type="submit" size="xl" class="shrink-0" :loading="pending">
        {{ $t('checkout.reminders.notify') }}
      </PlainButton>
    </div>
    <ActionErrors :errors="userErrors" :fault="fault" domain="checkout.reminders" />
    <p role="status" class="text-success">
      <template v-if="payload && userErrors.length === 0">
        {{ $t(payload.needsConfirmation ? 'checkout.reminders.sent' : 'checkout.reminders.confirmed') }}
      </template>
    </p>
  </form>
</template>
