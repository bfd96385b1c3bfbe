<script setup lang="ts">
import { useQuery } from '@urql/vue'
import { computed, defineAsyncComponent, reactive, ref } from 'vue'
import { RouterLink, useRoute } from 'vue-router'
import ActionErrors from '@/ui/ActionErrors.vue'
import FieldForm from '@/ui/FieldForm.vue'
import TextField from '@/ui/TextField.vue'
import ClaimOffer from './ClaimOffer.vue'
import CodeField from './CodeField.vue'
import { LoginProviderQuery } from './documents'
import GuestNote from './GuestNote.vue'
import { useCodeStep } from './useCodeStep'
import { useLogin, useWayOn } from './useLogin'
import { useSession } from './useSession'

const DemoLogins = defineAsyncComponent(() => import('@/demo/DemoLogins.vue'))
const ProviderLogin = defineAsyncComponent(() => import('./provider/ProviderLogin.vue'))

const route = useRoute()
const { user } = useSession()
const { logIn, pending, errors, fault } = useLogin()
const { needsCode, code, totpCode, shownErrors } = useCodeStep(errors)
const { data: offer, fetching } = useQuery({ query: LoginProviderQuery, requestPolicy: 'cache-and-network' })
/** The provider has sent the browser back. That login replaces the form until it fails. */
const isReturning = ref('state' in route.query)
const showsForm = computed(() => !isReturning.value || !(fetching.value || offer.value?.loginProvider))
// A restored session must not lead away before the provider's code is exchanged.
const goOn = useWayOn(() => !showsForm.value)
const form = reactive({ email: '', password: '' })
const isToOrder = computed(() => String(route.query.next).startsWith('/checkout'))
/** A staff account takes nothing over from a guest. */
const isToConsole = computed(() => String(route.query.next).startsWith('/console'))
/** The visitor came from an order link in an email, where a guest on another device cannot log in. */
const isToAnOrder = computed(() => String(route.query.next).startsWith('/orders/'))
const enter = ({ email, password }: { email: string; password: string }) =>
  logIn(email.trim(), password, totpCode.value)
</script>

<template>
  <div class="page grid gap-x-24 gap-y-14 py-14 sm:py-20 md:grid-cols-[24rem_1fr]">
    <div class="max-w-sm">
      <h1 class="text-title font-semibold text-highlighted">{{ $t('account.login') }}</h1>
      <p v-if="route.query.next === '/verify-email'" class="mt-4 text-muted">{{ $t('account.verify.logIn') }}</p>
      <GuestNote v-else-if="user?.isGuest && !isToConsole" />
      <p v-else-if="isToOrder" class="mt-4 text-muted">
        {{ $t('account.toOrder') }}
        <RouterLink :to="{ name: 'checkout' }" class="font-medium text-primary underline underline-offset-4">
          {{ $t('account.guest.go') }}
        </RouterLink>
      </p>
      <p v-else-if="isToAnOrder" class="mt-4 text-muted">{{ $t('account.guest.elsewhere') }}</p>
      <ProviderLogin
        v-if="offer?.loginProvider"
        v-model:returning="isReturning"
        :name="offer.loginProvider"
        @entered="goOn"
      />
      <FieldForm v-if="showsForm" :state="form" domain="account" class="mt-8" @submit="enter(form)">
        <TextField v-model="form.email" name="email" :label="$t('account.email')" type="email" autocomplete="email" />
        <TextField
          v-model="form.password"
          name="password"
          :label="$t('account.password')"
          type="password"
          autocomplete="current-password"
        />
        <CodeField v-if="needsCode" v-model="code" />
        <ActionErrors :errors="shownErrors" :fault="fault" domain="account" />
        <UButton type="submit" size="xl" block :loading="pending">{{ $t('account.login') }}</UButton>
      </FieldForm>
      <p v-if="showsForm" class="mt-4 text-sm">
        <RouterLink
          :to="{ name: 'forgotten-password', query: route.query }"
          class="text-muted underline underline-offset-4 hover:text-default"
        >
          {{ $t('account.forgotten.link') }}
        </RouterLink>
      </p>
      <p class="mt-8 text-muted">
        {{ $t('account.new') }}
        <RouterLink
          :to="{ name: 'register', query: route.query }"
          replace
          class="font-medium text-primary underline underline-offset-4"
        >
          {{ $t('account.register') }}
        </RouterLink>
      </p>
      <ClaimOffer />
    </div>
    <div class="md:pt-2">
      <DemoLogins :pending="pending" class="md:border-l md:border-default md:pl-12" @choose="enter" />
    </div>
  </div>
</template>
