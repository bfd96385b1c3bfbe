<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAction } from '@/graphql/useAction'
import { isZero } from '@/ui/money'
import { useFormat } from '@/ui/useFormat'
import { useSession } from '@/account/useSession'
import QuietButton from '../parts/buttons/QuietButton.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { DeleteShippingMethodMutation } from './documents'
import MethodDialog from './MethodDialog.vue'
import { MAX_METHODS } from './methodForm'
import type { Method } from './methodForm'
import MethodTerms from './MethodTerms.vue'
import PlaceGaps from './PlaceGaps.vue'
import { useZonePlaces } from './useZonePlaces'
import type { Zone } from './zones'

/** A zone's shipping methods, with dialogs to add, edit and delete them. */
const props = defineProps<{ zone: Zone; methods: readonly Method[] }>()
const emit = defineEmits<{ changed: [] }>()
const { can } = useSession()
const { t } = useI18n()
const { money } = useFormat()
const deletion = useAction(DeleteShippingMethodMutation)
const hasRegions = () => props.methods.some((it) => it.regions.length + it.excludedRegions.length > 0)
const { textOf } = useZonePlaces(() => props.zone, hasRegions)

/** Null for a new method. */
const editing = shallowRef<Method | null>()
const deleting = shallowRef<Method>()
const isFull = computed(() => props.methods.length >= MAX_METHODS)

const nameOf = (method: Method) => method.name ?? t('consoleDestinations.method.standard')
</script>

<template>
  <ul class="divide-y divide-(--ui-border-muted) text-sm">
    <li v-for="method in methods" :key="method.id" class="flex items-start gap-3 py-3">
      <UIcon :name="method.pickup ? 'i-lucide-store' : 'i-lucide-truck'" class="mt-0.5 size-4 shrink-0 text-muted" />
      <div class="min-w-0 flex-1 wrap-anywhere">
        <p>
          <span class="font-medium text-highlighted">{{ nameOf(method) }}</span>
          <span v-if="method.isDefault" class="ml-2 rounded bg-elevated px-1.5 py-0.5 text-xs text-highlighted">
            {{ $t('consoleDestinations.method.default') }}
          </span>
        </p>
        <MethodTerms :method="method" :text-of="textOf" />
      </div>
      <span class="font-medium whitespace-nowrap text-highlighted">
        {{
          isZero(method.price.amount) && !method.surcharges
            ? $t('consoleDestinations.method.free')
            : money(method.price)
        }}
      </span>
      <div v-if="can('SETTINGS_WRITE')" class="-my-1 flex w-14 shrink-0">
        <QuietButton
          icon="i-lucide-pencil"
          size="sm"
          :aria-label="$t('consoleDestinations.method.editOf', { name: nameOf(method) })"
          @click="editing = method"
        />
        <QuietButton
          v-if="!method.isDefault"
          icon="i-lucide-trash-2"
          size="sm"
          :aria-label="$t('consoleDestinations.method.deleteOf', { name: nameOf(method) })"
          @click="deleting = method"
        />
      </div>
    </li>
  </ul>
  <PlaceGaps :methods="methods" :text-of="textOf" />
  <p v-if="isFull" class="text-sm text-muted">{{ $t('consoleDestinations.method.full', { max: MAX_METHODS }) }}</p>
  <SecondaryButton v-else-if="can('SETTINGS_WRITE')" icon="i-lucide-plus" size="sm" @click="editing = null">
    {{ $t('consoleDestinations.method.add') }}
  </SecondaryButton>
  <MethodDialog
    v-if="editing !== undefined"
    :zone
    :methods
    :method="editing"
    @done="emit('changed')"
    @close="editing = undefined"
  />
  <FormDialog
    v-if="deleting"
    :title="$t('consoleDestinations.method.deleteOf', { name: nameOf(deleting) })"
    :text="$t('consoleDestinations.method.deleteText')"
    :confirm="$t('consoleDestinations.method.delete')"
    :success="$t('consoleDestinations.method.deleted')"
    destructive
    :action="deletion"
    :submit="() => deleting && deletion.run({ id: deleting.id })"
    @done="emit('changed')"
    @close="deleting = undefined"
  />
</template>
