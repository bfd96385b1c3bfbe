<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { WORLD, countryOptions } from '@/checkout/address/countries'
import SelectField from '@/ui/SelectField.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'

/** Chooses countries. The model is their codes, joined by commas. */
defineProps<{ name: string }>()
const joined = defineModel<string>({ required: true })

const { t, locale } = useI18n()
const picked = ref('')
const codes = computed(() => joined.value.split(',').filter(Boolean))
const options = computed(() => [
  { value: '', text: t('consoleSettings.countries.choose') },
  ...countryOptions(
    WORLD.filter((code) => !codes.value.includes(code)),
    locale.value,
  ),
])

/** Leaving the select also adds its country, which saving would otherwise ignore. */
function add() {
  if (picked.value) joined.value = [...codes.value, picked.value].join()
  picked.value = ''
}
</script>

<template>
  <UFormField :name="name" :help="codes.length === 0 ? $t('consoleSettings.countries.all') : undefined">
    <div class="flex items-end gap-2">
      <SelectField
        v-model="picked"
        :label="$t('consoleSettings.countries.label')"
        :options="options"
        large
        class="min-w-0"
        @focusout="add"
      />
      <SecondaryButton size="lg" @click="add">
        {{ $t('consoleSettings.countries.add') }}
      </SecondaryButton>
    </div>
    <div v-if="codes.length > 0" class="mt-2 flex flex-wrap gap-2">
      <SecondaryButton
        v-for="{ value, text } in countryOptions(codes, locale)"
        :key="value"
        size="sm"
        trailing-icon="i-lucide-x"
        :aria-label="$t('console.list.remove', { name: text })"
        @click="joined = codes.filter((code) => code !== value).join()"
      >
        {{ text }}
      </SecondaryButton>
    </div>
  </UFormField>
</template>
