<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { useMayOpen } from '../parts/access/useMayOpen'
import FilterTabs from '../parts/lists/FilterTabs.vue'
import { OTHER_PAGES, pathOf, TOPICS } from './topics'

const { t } = useI18n()
const router = useRouter()
const mayOpen = useMayOpen()
const tabs = computed(() =>
  [
    ...Object.keys(TOPICS).map((topic) => ({ to: pathOf(topic), title: `consoleSettings.sections.${topic}.title` })),
    ...OTHER_PAGES.map(({ name, title }) => ({ to: router.resolve({ name }).path, title })),
  ].flatMap(({ to, title }) => (mayOpen(to) ? [{ to, value: to, text: t(title) }] : [])),
)
</script>

<template>
  <FilterTabs
    :tabs="tabs"
    :current="$route.path"
    :label="$t('consoleSettings.title')"
    class="mb-6 sm:*:w-auto sm:*:flex-wrap"
  />
</template>
