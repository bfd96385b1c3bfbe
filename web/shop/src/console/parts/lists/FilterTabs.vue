<script setup lang="ts">
import { useTemplateRef } from 'vue'
import { RouterLink } from 'vue-router'
import type { RouteLocationRaw } from 'vue-router'
import AttentionCount from '../values/AttentionCount.vue'
import { useCurrentInView } from '../layout/useCurrentInView'

/** The values of one filter, side by side, as links. */
const props = defineProps<{
  tabs: readonly { value: string; text: string; to: RouteLocationRaw; count?: number | string }[]
  current: string
  label: string
}>()

const row = useTemplateRef('row')
// A count that loads later moves the other tabs.
useCurrentInView(row, () => [props.current, props.tabs])
</script>

<template>
  <nav ref="row" :aria-label="label" class="-mx-4 overflow-x-auto px-4 sm:mx-0 sm:px-0">
    <ul class="flex w-max min-w-full gap-1 border-b border-default text-sm">
      <li v-for="tab in tabs" :key="tab.value" class="shrink-0">
        <RouterLink
          :to="tab.to"
          :aria-current="tab.value === current ? 'page' : undefined"
          class="-mb-px flex items-center gap-1.5 border-b-2 px-2.5 py-2"
          :class="
            tab.value === current
              ? 'border-primary font-semibold text-highlighted'
              : 'border-transparent text-toned hover:text-highlighted'
          "
        >
          {{ tab.text }}
          <AttentionCount v-if="tab.count" :count="tab.count" />
        </RouterLink>
      </li>
    </ul>
  </nav>
</template>
