<script setup lang="ts">
import { computed } from 'vue'
import { useDownload } from '@/app/download'
import { useErrorText } from '@/ui/useErrorText'
import type { Label } from './labels'

/** Downloads labels as one PDF, and their customs documents as another. Attributes pass through to both buttons. */
const props = defineProps<{ labels: readonly Label[]; primary?: boolean }>()
defineOptions({ inheritAttrs: false })
const { download, pending, failure } = useDownload()
const textOf = useErrorText('console')

const files = computed(() => [
  { name: 'customs', labels: props.labels.filter(({ hasCustomsDocuments }) => hasCustomsDocuments) },
  { name: 'labels', labels: props.labels },
])
const print = (name: string, labels: readonly Label[]) =>
  download('/downloads/labels', `${name}.pdf`, undefined, {
    ids: labels.map(({ id }) => id),
    customs: name === 'customs',
  })
</script>

<template>
  <UButton
    v-for="file in files.filter(({ labels: own }) => own.length > 0)"
    :key="file.name"
    v-bind="$attrs"
    :color="primary && file.name === 'labels' ? 'primary' : 'neutral'"
    :variant="primary && file.name === 'labels' ? 'solid' : 'outline'"
    :loading="pending !== null"
    icon="i-lucide-printer"
    @click="print(file.name, file.labels)"
  >
    {{ $t(`consoleLabels.print.${file.name}`, file.labels.length) }}
  </UButton>
  <p v-if="failure" role="alert" class="order-last w-full text-sm text-error">
    {{ textOf({ code: failure.code?.toUpperCase() ?? '', field: null, message: $t('consoleLabels.print.failed') }) }}
  </p>
</template>
