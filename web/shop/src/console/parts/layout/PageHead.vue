<script setup lang="ts">
import { computed } from 'vue'
import { RouterLink, useRouter } from 'vue-router'
import type { RouteLocationRaw } from 'vue-router'
import { i18n } from '@/app/i18n'
import { isSetting } from '../../settings/routes'
import MoreActions from '../buttons/MoreActions.vue'
import type { RareActions } from '../buttons/rareActions'

/** A page's heading with an optional language, a link to its parent page, and its actions. */
const props = defineProps<{
  title: string
  lang?: string
  text?: string
  up?: { to: RouteLocationRaw; text: string }
  /** The actions in the menu "More actions", which follows the buttons of the default slot. */
  more?: RareActions
}>()
const router = useRouter()
const parent = computed(() => {
  const { name, path } = router.currentRoute.value
  const isTopic = isSetting(path) && name !== 'console-settings'
  return props.up ?? (isTopic ? { to: '/console/settings', text: i18n.global.t('consoleSettings.title') } : undefined)
})

/** Returning to the list restores its filters, page and scroll position. */
function goUp(to: RouteLocationRaw) {
  const { back } = router.options.history.state
  const isBefore = typeof back === 'string' && router.resolve(back).path === router.resolve(to).path
  if (isBefore) router.back()
  else void router.push(to)
}
</script>

<template>
  <div class="mb-4 flex flex-wrap items-end justify-between gap-x-3 gap-y-2 sm:mb-6 sm:gap-x-6">
    <div class="min-w-0">
      <RouterLink v-if="parent" v-slot="{ href }" :to="parent.to" custom>
        <a
          :href="href"
          class="mb-1 -ml-1 inline-flex items-center gap-1 py-1 text-sm text-muted hover:text-primary"
          @click.exact.prevent="goUp(parent.to)"
        >
          <UIcon name="i-lucide-chevron-left" class="size-4" />
          {{ parent.text }}
        </a>
      </RouterLink>
      <div class="flex flex-wrap items-center gap-x-4 gap-y-1">
        <h1 :lang="lang" class="text-heading font-semibold text-highlighted [overflow-wrap:anywhere]">{{ title }}</h1>
        <slot name="beside" />
      </div>
    </div>
    <div v-if="$slots.default || more" class="flex flex-wrap items-center gap-2">
      <slot />
      <MoreActions :actions="more ?? []" />
    </div>
    <p v-if="text" class="w-full text-sm text-muted">
      <span class="block max-w-prose">{{ text }}</span>
    </p>
  </div>
</template>
