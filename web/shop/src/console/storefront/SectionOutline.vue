<script setup lang="ts">
import { ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import { useSendsEmail } from '@/account/useSendsEmail'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import IconButton from '../parts/lists/IconButton.vue'
import SortableList from '../parts/lists/SortableList.vue'
import { useLacks } from '../parts/access/useLacks'
import { focusFieldsOf } from './nestedForm'
import RowToggle from './RowToggle.vue'
import { ICONS, MAX_SECTIONS, formOf } from './sectionForm'
import type { Kind, SectionForm } from './sectionForm'
import SectionSettings from './SectionSettings.vue'
import { SHARED_PAGES } from './useTargets'

/** A page's sections, with the fields of the open one. */
const props = defineProps<{ slug: string; hasStaffEmail: boolean }>()
const sections = defineModel<SectionForm[]>({ required: true })
const openId = defineModel<string>('openId', { required: true })
const { t } = useI18n()
const isReadOnly = useLacks('SETTINGS_WRITE')
const sendsEmail = useSendsEmail()
const { PAGE_CONTENT: fixedIcon, ...addable } = ICONS
const isAdding = ref(false)

const isContent = ({ kind }: SectionForm) => kind === 'PAGE_CONTENT'
const nameOf = (section: SectionForm) =>
  section.heading.trim() ||
  t(
    isContent(section)
      ? `consoleStorefront.content.${SHARED_PAGES.get(props.slug)}`
      : `consoleStorefront.kinds.${section.kind}`,
  )

/** Why a form cannot be sent, and where to change that. */
function obstaclesOf({ kind }: SectionForm) {
  if ((kind === 'CONTACT_FORM' || kind === 'NEWSLETTER') && !sendsEmail.value)
    return [{ text: t('consoleStorefront.noEmail'), to: '/console/settings/email' }]
  return kind === 'CONTACT_FORM' && !props.hasStaffEmail
    ? [{ text: t('consoleStorefront.noStaffEmail'), to: '/console/settings/email#notifications' }]
    : []
}

function add(kind: Kind) {
  const section = formOf({ kind })
  sections.value = [...sections.value, section]
  openId.value = section.id
  isAdding.value = false
  return focusFieldsOf(section.id)
}
</script>

<template>
  <SortableList
    v-model="sections"
    :label="$t('consoleStorefront.sections')"
    :name-of="nameOf"
    :readonly="isReadOnly"
    :is-fixed="isContent"
    removable
  >
    <template #default="{ item }">
      <p v-if="isContent(item)" class="flex min-h-11 flex-1 items-center gap-2 px-1.5 font-medium text-highlighted">
        <UIcon :name="fixedIcon" class="size-4 shrink-0 text-muted" />
        {{ nameOf(item) }}
      </p>
      <RowToggle
        v-else
        :id="item.id"
        v-model="openId"
        :title="nameOf(item)"
        :detail="item.heading.trim() && $t(`consoleStorefront.kinds.${item.kind}`)"
        :icon="ICONS[item.kind]"
        :muted="item.hidden"
      />
      <IconButton
        v-if="!isContent(item)"
        :icon="item.hidden ? 'i-lucide-eye-off' : 'i-lucide-eye'"
        :label="$t('consoleStorefront.hide', { name: nameOf(item) })"
        :aria-pressed="item.hidden"
        :disabled="isReadOnly"
        @click="item.hidden = !item.hidden"
      />
    </template>
    <template #below="{ item, index }">
      <p v-for="{ text, to } in obstaclesOf(item)" :key="to" class="mb-3 border-l-2 border-warning pl-3 text-toned">
        {{ text }}
        <RouterLink :to="to" class="text-primary underline">{{ $t('consoleStorefront.setUp') }}</RouterLink>
      </p>
      <fieldset
        v-if="item.id === openId"
        :id="item.id"
        :aria-label="nameOf(item)"
        :disabled="isReadOnly"
        class="mb-3 min-w-0 space-y-4 rounded-md border border-default p-3"
      >
        <SectionSettings :form="item" :path="`sections.${index}`" />
      </fieldset>
    </template>
  </SortableList>
  <p v-if="sections.length >= MAX_SECTIONS" class="mt-2 text-sm text-muted">
    {{ $t('consoleStorefront.full', { max: MAX_SECTIONS }) }}
  </p>
  <div v-else-if="!isReadOnly" class="mt-2 space-y-2">
    <SecondaryButton icon="i-lucide-plus" block :aria-expanded="isAdding" @click="isAdding = !isAdding">
      {{ $t('consoleStorefront.add') }}
    </SecondaryButton>
    <div v-if="isAdding" role="group" :aria-label="$t('consoleStorefront.add')" class="grid grid-cols-2 gap-2">
      <button
        v-for="(icon, kind) in addable"
        :key="kind"
        type="button"
        class="flex items-center gap-2 rounded-md bg-muted p-3 text-left text-sm hover:bg-elevated"
        @click="add(kind)"
      >
        <UIcon :name="icon" class="size-4 shrink-0 text-primary" />
        {{ $t(`consoleStorefront.kinds.${kind}`) }}
      </button>
    </div>
  </div>
</template>
