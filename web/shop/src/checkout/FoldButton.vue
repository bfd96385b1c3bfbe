<template>
  <button
    type="button"
    class="flex cursor-pointer items-center gap-1 py-1 text-left text-sm font-medium text-primary"
    aria-expanded="false"
  >
    <UIcon name="i-lucide-plus" class="size-4 shrink-0" />
    <slot />
  </button>
</template>
