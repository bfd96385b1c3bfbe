<script setup lang="ts">
import { watch } from 'vue'
import { useRoute } from 'vue-router'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import PlainButton from '@/ui/PlainButton.vue'
import { ConfirmNewsletterMutation } from './documents'

// Confirming takes a click, because mail scanners open links.
const route = useRoute()
const { run, pending, userErrors, fault, payload } = useAction(ConfirmNewsletterMutation)
watch(
  () => route.hash,
  () => (payload.value = undefined),
)
</script>

<template>
  <div class="page space-y-6 py-14 sm:py-20">
    <h1 class="text-title font-semibold text-highlighted">{{ $t('sections.newsletter.title') }}</h1>
    <p role="status" class="max-w-prose text-lg text-muted">
      {{
        $t(
          payload?.accepted
            ? 'sections.newsletter.confirmed'
            : route.hash
              ? 'sections.newsletter.confirmText'
              : 'sections.errors.INVALID_LINK',
        )
      }}
    </p>
    <ActionErrors :errors="userErrors" :fault="fault" domain="sections" />
    <PlainButton v-if="payload?.accepted || !route.hash" :to="{ name: 'home' }" size="xl">
      {{ $t('app.notFound.home') }}
    </PlainButton>
    <PlainButton v-else size="xl" :loading="pending" @click="run({ token: route.hash.slice(1) })">
      {{ $t('sections.newsletter.confirm') }}
    </PlainButton>
  </div>
</template>
