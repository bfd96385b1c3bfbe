<script setup lang="ts">
import { ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import PlainButton from '@/ui/PlainButton.vue'
import { SubscribeToNewsletterMutation } from './documents'
import type { Section } from './documents'
import SectionIntro from './SectionIntro.vue'

defineProps<{ section: Section }>()
const { locale } = useI18n()
const { run, pending, userErrors, fault, payload } = useAction(SubscribeToNewsletterMutation)
const email = ref('')

async function subscribe() {
  if (await run({ email: email.value, language: locale.value })) email.value = ''
}
</script>

<template>
  <section class="page section">
    <div class="flex flex-col items-center rounded-md bg-muted px-5 pt-14 pb-8 md:pt-20 md:pb-14">
      <SectionIntro
        :section="section"
        :fallback="$t('sections.newsletter.title')"
        large
        class="text-center *:mx-auto"
      />
      <form class="mt-8 flex w-full max-w-md gap-3 max-sm:flex-col" @submit.prevent="subscribe">
        <input
          v-model="email"
          name="email"
          type="email"
          required
          maxlength="254"
          autocomplete="email"
          class="plain-input"
          :aria-label="$t('sections.email')"
          :placeholder="$t('sections.email')"
        />
        <PlainButton type="submit" size="xl" class="shrink-0" :loading="pending">
          {{ $t('sections.newsletter.subscribe') }}
        </PlainButton>
      </form>
      <ActionErrors :errors="userErrors" :fault="fault" domain="sections" class="mt-4" />
      <p role="status" class="mt-3 min-h-6 text-center text-success">
        {{ payload?.accepted ? $t('sections.newsletter.sent') : '' }}
      </p>
    </div>
  </section>
</template>
