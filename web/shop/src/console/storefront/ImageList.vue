<script setup lang="ts">
import { useI18n } from 'vue-i18n'
import ProductImage from '@/ui/ProductImage.vue'
import TextField from '@/ui/TextField.vue'
import SortableList from '../parts/lists/SortableList.vue'
import ImageUpload from '../products/ImageUpload.vue'
import { useUploads } from '../products/useUploads'
import LinkPicker from './LinkPicker.vue'
import { MAX_CHOSEN, imageFormOf } from './sectionForm'
import type { SectionForm } from './sectionForm'

/** The images of a gallery, or the logos. */
defineProps<{ path: string; kind: SectionForm['kind'] }>()
const images = defineModel<SectionForm['images']>({ required: true })
const { t } = useI18n()

// In place, because an upload can end after the section's fields are closed.
const { add, uploading, failures } = useUploads((url) => images.value.push(imageFormOf({ url })))
const room = () => MAX_CHOSEN - images.value.length - uploading.value
const nameOf = ({ alt }: { alt: string }) => alt.trim() || t('consoleStorefront.fields.image')
</script>

<template>
  <div class="space-y-2">
    <SortableList v-model="images" :label="$t(`consoleStorefront.kinds.${kind}`)" :name-of="nameOf" removable>
      <template #default="{ item }">
        <ProductImage :src="item.imageUrl" class="my-1 mr-2 size-12 shrink-0 rounded" />
        <span class="min-w-0 flex-1 truncate font-semibold">{{ nameOf(item) }}</span>
      </template>
      <template #below="{ item, index }">
        <div class="space-y-3 pb-4">
          <TextField
            v-model="item.alt"
            :name="`${path}.${index}.alt`"
            :label="$t(`consoleStorefront.fields.${kind === 'LOGOS' ? 'name' : 'imageAlt'}`)"
            maxlength="512"
          />
          <TextField
            v-if="kind === 'GALLERY'"
            v-model="item.caption"
            :name="`${path}.${index}.caption`"
            :label="$t('consoleStorefront.fields.caption')"
            maxlength="200"
          />
          <LinkPicker
            v-model="item.linkUrl"
            :name="`${path}.${index}.linkUrl`"
            :label="$t('consoleStorefront.fields.linkUrl')"
          />
        </div>
      </template>
    </SortableList>
    <ImageUpload v-if="images.length < MAX_CHOSEN" multiple class="size-24" @choose="add($event.slice(0, room()))" />
    <p role="status" class="text-muted">
      {{
        uploading > 0
          ? $t('consoleSettings.uploading')
          : $t('consoleStorefront.chosen.count', { n: images.length, max: MAX_CHOSEN })
      }}
    </p>
    <p v-for="failure in failures" :key="failure" role="alert" class="text-error">{{ failure }}</p>
  </div>
</template>
