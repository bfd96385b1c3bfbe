<script setup lang="ts">
import { computed, reactive, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { onBeforeRouteLeave } from 'vue-router'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import { useSession } from '@/account/useSession'
import { UpdateProductSafetyMutation } from './documents'
import FormSection from './FormSection.vue'

/** Edits the manufacturer and safety information, which all variants share. It saves only the fields that were changed. */
const props = defineProps<{ group: { id: string; manufacturer: string | null; safetyInformation: string | null } }>()

const FIELDS = [
  { name: 'manufacturer', most: 2_000 },
  { name: 'safetyInformation', most: 10_000 },
] as const

const { can } = useSession()
const { t } = useI18n()
const toast = useToast()
const { run, pending, userErrors, fault } = useAction(UpdateProductSafetyMutation)

const form = reactive({ manufacturer: '', safetyInformation: '' })
for (const { name } of FIELDS) {
  watch(
    () => props.group[name],
    (saved) => (form[name] = saved ?? ''),
    { immediate: true },
  )
}
const changed = computed(() => FIELDS.filter(({ name }) => form[name].trim() !== (props.group[name] ?? '')))

async function save() {
  const changes = Object.fromEntries(changed.value.map(({ name }) => [name, form[name].trim() || null]))
  if (await run({ ...changes, id: props.group.id }))
    toast.add({ title: t('consoleProducts.saved'), icon: 'i-lucide-check' })
}

onBeforeRouteLeave(() => changed.value.length === 0 || window.confirm(t('consoleProducts.leave')))
</script>

<template>
  <FormSection :title="$t('consoleProducts.safety.title')">
    <form class="max-w-2xl space-y-4" @submit.prevent="save">
      <UFormField
        v-for="{ name, most } in FIELDS"
        :key="name"
        :label="$t(`catalog.product.${name}`)"
        :help="$t(`consoleProducts.safety.${name}`)"
      >
        <UTextarea
          v-model="form[name]"
          :rows="3"
          :maxrows="12"
          :maxlength="most"
          :disabled="!can('CATALOGUE_WRITE')"
          autoresize
          class="w-full"
        />
      </UFormField>
      <ActionErrors domain="console" :errors="userErrors" :fault="fault" />
      <UButton v-if="changed.length > 0" type="submit" :loading="pending">
        {{ $t('consoleProducts.safety.save') }}
      </UButton>
    </form>
  </FormSection>
</template>
