<script setup lang="ts">
import { reactive } from 'vue'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import PlainButton from '@/ui/PlainButton.vue'
import { SendContactMessageMutation } from './documents'
import type { Section } from './documents'
import SectionIntro from './SectionIntro.vue'

defineProps<{ section: Section }>()
const { run, pending, userErrors, fault, payload } = useAction(SendContactMessageMutation)
const form = reactive({ name: '', email: '', message: '' })

async function send() {
  if (await run({ ...form })) form.message = ''
}
</script>

<template>
  <section class="page section side-by-side">
    <SectionIntro :section="section" :fallback="$t('sections.contact.title')" />
    <form class="grid gap-5 sm:grid-cols-2" @submit.prevent="send">
      <label class="text-sm font-medium">
        {{ $t('sections.contact.name') }}
        <input
          v-model.trim="form.name"
          name="name"
          required
          maxlength="200"
          autocomplete="name"
          class="plain-input mt-1"
        />
      </label>
      <label class="text-sm font-medium">
        {{ $t('sections.email') }}
        <input
          v-model="form.email"
          name="email"
          type="email"
          required
          maxlength="254"
          autocomplete="email"
          class="plain-input mt-1"
        />
      </label>
      <label class="col-span-full text-sm font-medium">
        {{ $t('sections.contact.message') }}
        <textarea v-model="form.message" name="message" required maxlength="5000" rows="5" class="plain-input mt-1" />
      </label>
      <ActionErrors :errors="userErrors" :fault="fault" domain="sections" class="col-span-full" />
      <div class="col-span-full flex flex-wrap items-center gap-x-5 gap-y-3">
        <PlainButton type="submit" size="xl" :loading="pending">{{ $t('sections.contact.send') }}</PlainButton>
        <p role="status" class="text-success">{{ payload?.accepted ? $t('sections.contact.sent') : '' }}</p>
      </div>
    </form>
  </section>
</template>
