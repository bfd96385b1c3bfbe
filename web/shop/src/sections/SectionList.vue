<script setup lang="ts">
import { computed } from 'vue'
import { useShop } from '@/shop/useShop'
import type { Section } from './documents'
import HeroSection from './HeroSection.vue'
import { componentOf } from './kinds'

const props = defineProps<{
  sections: readonly Section[]
  /** The page has its own `h1`. Otherwise that is the heading of a leading hero, or else the shop's name. */
  titled?: boolean
}>()
const { shop } = useShop()

const first = computed(() => props.sections.find(({ hidden }) => !hidden))
/** The sections before the first that is still loading. */
const loaded = computed(() => {
  const index = props.sections.findIndex((section) => !componentOf(section))
  return index < 0 ? props.sections : props.sections.slice(0, index)
})
</script>

<template>
  <h1 v-if="!titled && first?.kind !== 'HERO'" class="sr-only">{{ shop.name }}</h1>
  <div v-for="(section, index) in loaded" :key="index" data-section class="wrap-anywhere">
    <HeroSection v-if="!titled && section === first && section.kind === 'HERO'" :section="section" leading />
    <component :is="componentOf(section)" v-else-if="!section.hidden" :section="section" />
  </div>
</template>
