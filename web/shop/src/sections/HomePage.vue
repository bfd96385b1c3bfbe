<script setup lang="ts">
import { computed } from 'vue'
import { usePageDescription } from '@/app/usePageDescription'
import { usePageTitle } from '@/app/usePageTitle'
import FaultNotice from '@/ui/FaultNotice.vue'
import SectionList from './SectionList.vue'
import { useHome } from './useHome'

const { sections, isEmpty, error, retry } = useHome()

const hero = computed(() => (sections.value?.[0]?.kind === 'HERO' ? sections.value[0] : undefined))
usePageTitle(() => hero.value?.heading ?? undefined)
usePageDescription(() => hero.value?.text)
</script>

<template>
  <SectionList v-if="sections || error" :sections="sections ?? []" />
  <div v-if="error && !sections" class="page py-16"><FaultNotice :fault="error" @retry="retry" /></div>
  <p v-if="isEmpty" class="page py-10 text-center text-lg text-muted">{{ $t('sections.empty') }}</p>
</template>
