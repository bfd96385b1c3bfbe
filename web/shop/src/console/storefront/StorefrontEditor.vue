<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { onBeforeRouteUpdate } from 'vue-router'
import ActionErrors from '@/ui/ActionErrors.vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import FieldForm from '@/ui/FieldForm.vue'
import QuietButton from '../parts/buttons/QuietButton.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import { useLacks } from '../parts/access/useLacks'
import { useLeaveWarning } from '../parts/forms/useLeaveWarning'
import type { Settings } from '../settings/settingsForm'
import ConflictChoice from './ConflictChoice.vue'
import LivePreview from './LivePreview.vue'
import { errorKeyOf } from './nestedForm'
import { invalidFields } from './sectionForm'
import SectionOutline from './SectionOutline.vue'
import { useSectionsEditor } from './useSections'
import type { Stage } from './useSections'
import { SHARED_PAGES } from './useTargets'

/** Edits a page's sections. Give it a new key when the slug changes. */
const props = defineProps<{ slug: string; settings: Settings }>()
const { t } = useI18n()
const isReadOnly = useLacks('SETTINGS_WRITE')
const { items, head, state, errors, readFault, fault, pending, isDirty, isConflict, load, refresh, save } =
  useSectionsEditor(props.slug)

const openId = ref('')
/** A narrow screen shows either the fields or the preview. */
const showsPreview = ref(false)
const stage = ref<Stage>('draft')

const status = computed(() => {
  if (pending.value) return 'saving'
  if (isDirty.value) return 'unsaved'
  return head.value?.hasUnpublishedChanges ? 'draft' : 'published'
})

/** Shows an invalid field, so that the form can focus it. */
function reveal(field?: readonly string[] | null) {
  if (!field) return
  showsPreview.value = false
  openId.value = items.value[Number(field[1])]?.id ?? openId.value
}

function rules() {
  const names = invalidFields(items.value)
  reveal(names[0]?.split('.'))
  return names.map((name) => ({ name, message: t(errorKeyOf(name)) }))
}

async function submit() {
  const publishes = stage.value === 'published'
  if (isDirty.value || (publishes && head.value?.hasUnpublishedChanges)) await save(stage.value)
}

async function overwrite() {
  if (await refresh()) await submit()
}

async function discard() {
  if (window.confirm(t('consoleStorefront.discard'))) await load()
}

watch(errors, ({ atFields }) => reveal(atFields[0]?.field))
const mayLeave = useLeaveWarning(() => isDirty.value)
onBeforeRouteUpdate((to, from) => to.query.page === from.query.page || mayLeave())
</script>

<template>
  <FieldForm
    v-if="head"
    :state="state"
    domain="consoleStorefront"
    :errors="errors.atFields"
    :rules="rules"
    @submit="submit"
  >
    <div class="sticky top-0 z-30 space-y-3 border-y border-default bg-default py-2.5">
      <div class="flex flex-wrap items-center gap-2">
        <div class="flex min-h-8 grow items-center gap-2 text-sm max-sm:w-full">
          <span class="size-2 shrink-0 rounded-full" :class="status === 'published' ? 'bg-success' : 'bg-warning'" />
          <p role="status" class="text-toned">{{ $t(`consoleStorefront.status.${status}`) }}</p>
          <QuietButton v-if="isDirty" class="ml-auto" @click="discard">
            {{ $t('consoleProducts.discard') }}
          </QuietButton>
        </div>
        <SecondaryButton class="mr-auto lg:hidden" @click="showsPreview = !showsPreview">
          {{ $t(showsPreview ? 'consolePages.write' : 'consolePages.preview') }}
        </SecondaryButton>
        <!-- Never disabled, so that they keep the focus. Enter in a field presses the first. -->
        <template v-if="!isReadOnly">
          <SecondaryButton type="submit" @click="stage = 'draft'">
            {{ $t('consoleStorefront.saveDraft') }}
          </SecondaryButton>
          <UButton type="submit" @click="stage = 'published'">{{ $t('consoleStorefront.publish') }}</UButton>
        </template>
      </div>
      <ActionErrors domain="console" :errors="errors.general" :fault="fault ?? readFault" />
      <ConflictChoice v-if="isConflict" @keep="overwrite" @load="load" />
    </div>
    <div class="grid items-start gap-6 lg:grid-cols-[22rem_minmax(0,1fr)]">
      <div class="min-w-0 space-y-6" :class="{ 'max-lg:hidden': showsPreview }">
        <section>
          <SectionHead :title="$t('consoleStorefront.sections')" />
          <p v-if="slug" class="mb-2 text-sm text-muted">
            {{ $t(`consoleStorefront.${SHARED_PAGES.has(slug) ? 'aroundContent' : 'belowText'}`) }}
          </p>
          <SectionOutline
            v-model="items"
            v-model:open-id="openId"
            :slug="slug"
            :has-staff-email="Boolean(settings.notificationEmails?.length || settings.seller.email)"
          />
        </section>
      </div>
      <LivePreview
        :slug="slug"
        :sections="items"
        :open-id="openId"
        class="h-[calc(100dvh-7rem)] lg:sticky lg:top-18"
        :class="{ 'max-lg:hidden': !showsPreview }"
      />
    </div>
  </FieldForm>
  <FaultNotice v-else-if="readFault" :fault="readFault" @retry="load" />
  <LoadingLines v-else :count="8" />
</template>
