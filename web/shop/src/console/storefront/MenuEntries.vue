<script setup lang="ts">
import { useI18n } from 'vue-i18n'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import IconButton from '../parts/lists/IconButton.vue'
import SortableList from '../parts/lists/SortableList.vue'
import { useLacks } from '../parts/access/useLacks'
import LinkFields from './LinkFields.vue'
import { focusFieldsOf } from './nestedForm'
import RowToggle from './RowToggle.vue'
import { entryOf, withPaths } from './useMenuEditor'
import type { MenuEntry } from './useMenuEditor'

/** One level of a menu. */
defineProps<{ path: string; label: string; nested?: boolean }>()
const entries = defineModel<MenuEntry[]>({ required: true })
const openId = defineModel<string>('openId', { required: true })
const { t } = useI18n()
const isReadOnly = useLacks('SETTINGS_WRITE')

const MAX_PER_LIST = 30
const MAX_IN_ALL = 100

const isFull = (list: MenuEntry[]) => list.length >= MAX_PER_LIST || withPaths(entries.value).length >= MAX_IN_ALL
const nameOf = ({ title }: MenuEntry) => title.trim() || t('consoleStorefront.menus.untitled')

function addTo(list: MenuEntry[]) {
  const entry = entryOf({ title: '', url: '' })
  list.push(entry)
  openId.value = entry.id
  return focusFieldsOf(entry.id)
}
</script>

<template>
  <div>
    <SortableList v-model="entries" :label="label" :name-of="nameOf" :readonly="isReadOnly" removable>
      <template #default="{ item }">
        <RowToggle :id="item.id" v-model="openId" :title="nameOf(item)" :detail="item.url" icon="i-lucide-pencil" />
        <IconButton
          v-if="!nested"
          icon="i-lucide-plus"
          :label="$t('consoleStorefront.menus.addBelow', { name: nameOf(item) })"
          :disabled="isFull(item.items)"
          @click="addTo(item.items)"
        />
      </template>
      <template #below="{ item, index }">
        <div
          v-if="item.id === openId"
          :id="item.id"
          class="mb-3 grid gap-3 rounded-md border border-default p-3 sm:grid-cols-2"
        >
          <LinkFields
            v-model:url="item.url"
            v-model:title="item.title"
            :path="`${path}.${index}`"
            :url-label="$t('consoleStorefront.menus.url')"
            :title-label="$t('consoleStorefront.menus.label')"
          />
        </div>
        <MenuEntries
          v-if="!nested"
          v-model="item.items"
          v-model:open-id="openId"
          :path="`${path}.${index}.items`"
          :label="nameOf(item)"
          nested
          class="ml-3 border-l border-default pl-3 sm:ml-8"
        />
      </template>
    </SortableList>
    <SecondaryButton
      v-if="!nested"
      class="mt-2"
      icon="i-lucide-plus"
      :disabled="isFull(entries)"
      @click="addTo(entries)"
    >
      {{ $t('consoleStorefront.menus.add') }}
    </SecondaryButton>
  </div>
</template>
