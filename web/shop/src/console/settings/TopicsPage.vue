<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute } from 'vue-router'
import PlaceList from '../find/PlaceList.vue'
import { search } from '../find/places'
import { usePlaces } from '../find/usePlaces'
import PageHead from '../parts/layout/PageHead.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import { GROUPS } from './topics'

const places = usePlaces()
const text = ref(String(useRoute().query.q ?? ''))
const found = computed(() => search(places.value, text.value))
const groups = computed(() =>
  Object.keys(GROUPS)
    .map((id) => ({ id, topics: places.value.filter(({ group }) => group === id) }))
    .filter(({ topics }) => topics.length > 0),
)
</script>

<template>
  <PageHead :title="$t('consoleSettings.title')" />
  <UInput
    v-model="text"
    type="search"
    icon="i-lucide-search"
    size="lg"
    class="mb-6 w-full max-w-md"
    :aria-label="$t('consoleSettings.filter')"
    :placeholder="$t('consoleSettings.filter')"
    @keydown.enter="found[0] && $router.push(found[0].to)"
  />
  <p role="status" class="text-sm text-muted">{{ text.trim() ? $t('consoleSettings.found', found.length) : '' }}</p>
  <PlaceList v-if="text.trim()" :places="found" class="mt-3" />
  <section v-for="{ id, topics } in groups" v-else :key="id" class="mb-8">
    <SectionHead :title="$t(`consoleSettings.groups.${id}`)" />
    <PlaceList :places="topics" />
  </section>
</template>
