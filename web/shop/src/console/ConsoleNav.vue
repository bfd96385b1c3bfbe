<script setup lang="ts">
import { computed, ref, useTemplateRef, watch } from 'vue'
import { RouterLink, useRoute } from 'vue-router'
import { navigationAt } from './navigation'
import AttentionCount from './parts/values/AttentionCount.vue'
import { useMayOpen } from './parts/access/useMayOpen'
import { keepingRange } from './reports/useDateRange'
import { useOpenReturns } from './returns/useReturns'
import { useProblems } from './status/useStatus'
import { useUnusedPages } from './useUnusedPages'

/** A sidebar with the sub-entries of the current entry. On a phone, a button opens all entries, and the slot. */
const route = useRoute()
const mayOpen = useMayOpen()
const { urgentCount } = useProblems()
const { openReturns } = useOpenReturns()
const unused = useUnusedPages()

const LINK =
  'flex items-center gap-2.5 rounded-md px-2.5 py-2.5 text-sm text-toned hover:bg-elevated hover:text-highlighted lg:py-1.5 aria-[current]:bg-elevated aria-[current]:font-semibold aria-[current]:text-highlighted'

/** An unused page is listed while it, or one of its records, is open. */
const isListed = (name: string) => !unused.value[name] || route.path.startsWith(name.replace('console-', '/console/'))
const sections = computed(() => navigationAt(route.path, (name) => mayOpen({ name }) && isListed(name)))

/** Items that need attention, by page. */
const counts = computed<Record<string, number>>(() => ({
  'console-returns': openReturns.value,
  'console-settings': urgentCount.value,
}))
const countOf = (pages: readonly { name: string }[]) =>
  pages.reduce((sum, { name }) => sum + (counts.value[name] ?? 0), 0)
const total = computed(() => countOf(sections.value.flatMap((section) => [section, ...section.pages])))

const isMenuOpen = ref(false)
const toggle = useTemplateRef('toggle')
watch(
  () => route.path,
  () => (isMenuOpen.value = false),
)

function closeMenu() {
  isMenuOpen.value = false
  toggle.value?.focus()
}
</script>

<template>
  <div class="flex min-h-0 flex-col" @keydown.esc="closeMenu">
    <nav :aria-label="$t('console.pages')" class="flex flex-col px-3 py-1.5 lg:flex-1 lg:overflow-y-auto lg:py-4">
      <button
        ref="toggle"
        type="button"
        :class="LINK"
        class="self-end font-medium lg:hidden"
        :aria-expanded="isMenuOpen"
        aria-controls="console-menu"
        @click="isMenuOpen = !isMenuOpen"
      >
        <UIcon :name="isMenuOpen ? 'i-lucide-x' : 'i-lucide-menu'" class="size-4" />
        {{ $t('console.menu') }}
        <AttentionCount v-if="total > 0" :count="total" />
      </button>
      <ul
        id="console-menu"
        class="space-y-0.5 max-lg:columns-2 max-lg:gap-2 max-lg:pt-2"
        :class="{ 'max-lg:hidden': !isMenuOpen }"
      >
        <li v-for="section in sections" :key="section.text" class="break-inside-avoid">
          <RouterLink
            :to="keepingRange(route, section.name)"
            :aria-current="section.isCurrent ? 'page' : undefined"
            :class="LINK"
            class="font-medium"
            @click="closeMenu"
          >
            <UIcon
              :name="section.icon"
              class="size-4 shrink-0"
              :class="section.isOpen ? 'text-primary' : 'text-dimmed'"
            />
            {{ $t(section.text) }}
            <AttentionCount v-if="countOf([section]) > 0" :count="countOf([section])" class="ml-auto" />
            <AttentionCount
              v-if="!section.isOpen && countOf(section.pages) > 0"
              :count="countOf(section.pages)"
              class="ml-auto max-lg:hidden"
            />
          </RouterLink>
          <ul v-if="section.pages.length > 0" :class="{ 'lg:hidden': !section.isOpen }">
            <li v-for="page in section.pages" :key="page.name">
              <RouterLink
                :to="keepingRange(route, page.name)"
                :aria-current="page.isCurrent ? 'page' : undefined"
                :class="LINK"
                class="pl-9"
                @click="closeMenu"
              >
                {{ $t(page.text) }}
                <AttentionCount v-if="countOf([page]) > 0" :count="countOf([page])" class="ml-auto" />
              </RouterLink>
            </li>
          </ul>
        </li>
      </ul>
    </nav>
    <div class="px-3 pb-3" :class="{ 'max-lg:hidden': !isMenuOpen }"><slot /></div>
  </div>
</template>
