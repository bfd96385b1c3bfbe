<script setup lang="ts">
import { computed } from 'vue'
import { RouterLink, useRouter } from 'vue-router'

/** A link that a merchant has entered. A path that the router does not know gets a full load: it may be a redirect or a file. */
const props = defineProps<{ url: string }>()
const router = useRouter()
const target = computed(() => (props.url.startsWith('/') ? router.resolve(props.url) : undefined))
/** RouterLink ignores the query, and would mark every filtered list as the current page. */
const isCurrent = computed(() => {
  const { path, fullPath } = router.currentRoute.value
  return [path, fullPath].includes(target.value?.fullPath ?? '')
})
</script>

<template>
  <RouterLink v-if="target && target.name !== 'not-found'" :to="url" :aria-current="isCurrent ? 'page' : undefined">
    <slot />
  </RouterLink>
  <a v-else :href="url"><slot /></a>
</template>
