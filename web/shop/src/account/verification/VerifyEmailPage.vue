<script setup lang="ts">
import { computed, watch } from 'vue'
import { useRoute } from 'vue-router'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import { loginFrom } from '../loginFrom'
import { useSession } from '../useSession'
import { VerifyEmailMutation } from './documents'

const route = useRoute()
const { user } = useSession()
const { run, pending, userErrors, fault, payload } = useAction(VerifyEmailMutation)
const isDone = computed(() => Boolean(payload.value?.user))

const verify = () => run({ token: new URLSearchParams(route.hash.slice(1)).get('token') ?? '' })
watch(() => route.hash, verify, { immediate: true, flush: 'post' })
</script>

<template>
  <div class="page py-14 sm:py-20">
    <div role="status">
      <h1 class="text-title font-semibold text-highlighted">
        {{ $t(isDone ? 'account.verify.done' : 'account.verify.title') }}
      </h1>
    </div>
    <USkeleton v-if="pending" class="mt-6 h-24 max-w-prose" aria-hidden="true" />
    <FaultNotice v-else-if="fault" :fault="fault" class="mt-6" @retry="verify" />
    <div v-else class="mt-6 max-w-prose space-y-6">
      <ActionErrors :errors="userErrors" domain="account" />
      <p class="wrap-anywhere text-muted">
        {{ $t(isDone ? 'account.verify.doneText' : 'account.verify.as', { email: user?.email }) }}
      </p>
      <div class="flex flex-wrap gap-3">
        <UButton :to="{ name: 'orders' }" replace size="lg">{{ $t('account.orders') }}</UButton>
        <UButton v-if="!isDone" :to="loginFrom(route.fullPath)" color="neutral" variant="outline" size="lg">
          {{ $t('account.verify.other') }}
        </UButton>
      </div>
    </div>
  </div>
</template>
