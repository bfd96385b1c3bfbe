<script setup lang="ts">
/** The row of a list item, which shows or hides its fields. The model is the id of the open item. */
defineProps<{ id: string; title: string; detail?: string; icon?: string; muted?: boolean }>()
const openId = defineModel<string>({ required: true })
</script>

<template>
  <button
    type="button"
    class="flex min-h-11 min-w-0 flex-1 items-center gap-2 rounded px-1.5 text-left hover:bg-muted focus-visible:-outline-offset-2"
    :aria-expanded="openId === id"
    @click="openId = openId === id ? '' : id"
  >
    <UIcon
      :name="openId === id ? 'i-lucide-chevron-down' : (icon ?? 'i-lucide-chevron-right')"
      class="size-4 shrink-0 text-muted"
    />
    <span class="min-w-0">
      <span class="block truncate font-medium" :class="muted ? 'text-muted line-through' : 'text-highlighted'">
        {{ title }}
      </span>
      <span v-if="detail" class="block truncate text-xs text-muted">{{ detail }}</span>
    </span>
  </button>
</template>
