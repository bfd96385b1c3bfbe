<script setup lang="ts">
import { computed } from 'vue'
import { RouterLink } from 'vue-router'
import type { PageLink } from '@/pages/usePageLinks'

/** The terms that the order accepts, and the privacy and returns pages. They open in a new tab, so the checkout stays. */
const props = defineProps<{ pages: readonly PageLink[] }>()
const shown = computed(() => props.pages.filter(({ kind }) => ['TERMS', 'PRIVACY', 'RETURNS'].includes(kind)))
const pathOf = ({ kind, slug, version }: PageLink) => (kind === 'TERMS' ? `/terms/${version}` : `/pages/${slug}`)
</script>

<template>
  <div v-if="shown.length > 0" class="mt-6 text-sm text-toned">
    <p>{{ $t(shown.some(({ kind }) => kind === 'TERMS') ? 'checkout.terms.accept' : 'checkout.terms.read') }}</p>
    <ul class="flex flex-wrap gap-x-5 wrap-anywhere">
      <li v-for="page in shown" :key="page.slug">
        <RouterLink
          :to="pathOf(page)"
          target="_blank"
          class="inline-block py-1.5 font-medium text-primary underline underline-offset-4"
        >
          {{ page.title }}
          <span class="sr-only">{{ $t('checkout.terms.newTab') }}</span>
        </RouterLink>
      </li>
    </ul>
  </div>
</template>
