<script setup lang="ts">
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import { save } from '../parts/files/download'
import SectionHead from '../parts/layout/SectionHead.vue'

const props = defineProps<{ codes: readonly string[] }>()
const download = () => save('recovery-codes.txt', 'text/plain', `${props.codes.join('\n')}\n`)
</script>

<template>
  <section :aria-label="$t('consoleSecurity.codes.title')" class="space-y-4 rounded-md border border-warning p-4">
    <SectionHead :title="$t('consoleSecurity.codes.title')" />
    <p class="text-sm text-toned">{{ $t('consoleSecurity.codes.text') }}</p>
    <ul class="grid gap-x-8 gap-y-1 font-mono text-sm text-highlighted sm:grid-cols-2">
      <li v-for="code in codes" :key="code">{{ code }}</li>
    </ul>
    <SecondaryButton icon="i-lucide-download" @click="download">
      {{ $t('consoleSecurity.codes.download') }}
    </SecondaryButton>
  </section>
</template>
