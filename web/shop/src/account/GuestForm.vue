<script setup lang="ts">
import { reactive } from 'vue'
import { useCartId } from '@/cart/useCartId'
import { generalErrors } from '@/graphql/errors'
import ActionErrors from '@/ui/ActionErrors.vue'
import FieldForm from '@/ui/FieldForm.vue'
import TextField from '@/ui/TextField.vue'
import { GuestMutation } from './documents'
import { useAccountRules } from './useAccountRules'
import { useEntry } from './useAdmission'

/** Checkout without an account. */
const { tryWith, pending, errors, fault } = useEntry(GuestMutation)
const cartId = useCartId()
const rulesOf = useAccountRules()
const form = reactive({ email: '' })
const submit = () => tryWith({ email: form.email.trim(), cartId: cartId.value })
</script>

<template>
  <section class="max-w-sm" aria-labelledby="as-a-guest">
    <h2 id="as-a-guest" class="text-heading font-semibold text-highlighted">{{ $t('account.guest.title') }}</h2>
    <p class="mt-2 text-muted">{{ $t('account.guest.text') }}</p>
    <FieldForm :state="form" domain="account" :errors="errors" :rules="() => rulesOf(form)" class="mt-6" @submit="submit">
      <TextField
        v-model="form.email"
        name="email"
        :label="$t('account.guest.email')"
        :help="$t('account.guest.emailHelp')"
        type="email"
        autocomplete="email"
      />
      <ActionErrors :errors="generalErrors(errors)" :fault="fault" domain="account" />
      <UButton type="submit" size="xl" block color="neutral" variant="outline" :loading="pending">
        {{ $t('account.guest.go') }}
      </UButton>
    </FieldForm>
  </section>
</template>
