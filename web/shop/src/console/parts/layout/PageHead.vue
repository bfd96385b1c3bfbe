<script setup lang="ts">
import { RouterLink, useRouter } from 'vue-router'
import type { RouteLocationRaw } from 'vue-router'

/** A page's heading with an optional language, a link to its parent page, and its actions. */
defineProps<{ title: string; lang?: string; text?: string; up?: { to: RouteLocationRaw; text: string } }>()
const router = useRouter()

/** Returning to the list restores its filters, page and scroll position. */
function goUp(to: RouteLocationRaw) {
  const { back } = router.options.history.state
  const isBefore = typeof back === 'string' && router.resolve(back).path === router.resolve(to).path
  if (isBefore) router.back()
  else void router.push(to)
}
</script>

<template>
  <div class="mb-6 flex flex-wrap items-end justify-between gap-x-6 gap-y-4">
    <div class="min-w-0">
      <RouterLink v-if="up" v-slot="{ href }" :to="up.to" custom>
        <a
          :href="href"
          class="mb-1 -ml-1 inline-flex items-center gap-1 py-1 text-sm text-muted hover:text-primary"
          @click.exact.prevent="goUp(up.to)"
        >
          <UIcon name="i-lucide-chevron-left" class="size-4" />
          {{ up.text }}
        </a>
      </RouterLink>
      <div class="flex flex-wrap items-center gap-x-4 gap-y-1">
        <h1 :lang="lang" class="text-heading font-semibold text-highlighted [overflow-wrap:anywhere]">{{ title }}</h1>
        <slot name="beside" />
      </div>
      <p v-if="text" class="mt-1.5 max-w-prose text-sm text-muted">{{ text }}</p>
    </div>
    <div v-if="$slots.default" class="flex flex-wrap items-center gap-2">
      <slot />
    </div>
  </div>
</template>
