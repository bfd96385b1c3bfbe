<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import FilterTabs from '../parts/lists/FilterTabs.vue'
import PageHead from '../parts/layout/PageHead.vue'
import ReadOnlyUnless from '../parts/access/ReadOnlyUnless.vue'
import { useFilters } from '../parts/lists/useFilters'
import MenuEditor from './MenuEditor.vue'

const { t } = useI18n()
const { filters, withChanges } = useFilters('menu')

const handle = computed(() => (filters.value.menu === 'footer' ? 'footer' : 'main'))
const tabs = computed(() =>
  ['main', 'footer'].map((value) => ({
    value,
    text: t(`consoleStorefront.menus.${value}`),
    to: withChanges({ menu: value === 'main' ? '' : value }),
  })),
)
</script>

<template>
  <PageHead :title="$t('consoleStorefront.menus.title')" :text="$t('consoleStorefront.menus.lead')" />
  <div class="max-w-3xl space-y-5">
    <FilterTabs :tabs="tabs" :current="handle" :label="$t('consoleStorefront.menus.title')" />
    <ReadOnlyUnless permission="SETTINGS_WRITE"><MenuEditor :key="handle" :handle="handle" /></ReadOnlyUnless>
  </div>
</template>
