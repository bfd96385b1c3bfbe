<script setup lang="ts">
import { useQuery } from '@urql/vue'
import { computed, watch } from 'vue'
import { useSession } from '@/account/useSession'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useFormat } from '@/ui/useFormat'
import { useDestinationNames } from '../destinations/useDestinationNames'
import ConsoleLink from '../parts/access/ConsoleLink.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import { MoveProofQuery, ProposeZonesMutation } from './documents'
import type { Report } from './documents'

/** Says whether the old shop's latest orders would cost the same here, and links each difference to its setting. */
const props = defineProps<{ report: Report }>()
const emit = defineEmits<{ proposed: [id: string] }>()
const { isAdmin } = useSession()
const { money, number } = useFormat()
const { nameOf } = useDestinationNames()
const { data, error, executeQuery } = useQuery({ query: MoveProofQuery, variables: {}, requestPolicy: 'network-only' })
const { run, pending, userErrors, fault } = useAction(ProposeZonesMutation)
watch(
  () => props.report,
  () => executeQuery(),
)

const proof = computed(() => data.value?.moveProof)
const offersProposal = computed(() => {
  const formatOf = (wanted: string) => props.report.kinds.find(({ kind }) => kind === wanted)?.format
  return (
    isAdmin.value &&
    formatOf('ORDERS') === 'Shopify' &&
    !formatOf('SETTINGS') &&
    proof.value?.sameCount !== proof.value?.orderCount
  )
})
const settingOf = (cause: string, country: string) =>
  cause === 'TAX' ? { name: 'console-taxes', query: { country } } : { name: 'console-destinations' }

async function propose() {
  const id = (await run({}))?.productImport?.id
  if (id) emit('proposed', id)
}
</script>

<template>
  <FaultNotice v-if="error" :fault="error" @retry="executeQuery()" />
  <section v-else-if="proof?.orderCount" class="space-y-3 text-sm">
    <SectionHead
      :title="
        $t('consoleMove.proof.title', { same: number(proof.sameCount), n: number(proof.orderCount) }, proof.orderCount)
      "
      class="text-base"
    />
    <p class="text-muted">{{ $t('consoleMove.proof.text') }} {{ proof.hasApps ? $t('consoleMove.proof.apps') : '' }}</p>
    <div v-if="offersProposal" class="space-y-2 border-l-2 border-info py-1 pl-4">
      <p>{{ $t('consoleMove.proof.proposeText') }}</p>
      <UButton :loading="pending" @click="propose">{{ $t('consoleMove.proof.propose') }}</UButton>
      <ActionErrors :errors="userErrors" :fault="fault" domain="consoleImports" />
    </div>
    <ul v-if="proof.differences.length > 0" class="divide-y divide-(--ui-border-muted) border-y border-default">
      <li
        v-for="{ cause, countryCode, regionName, setting, orderCount, orderNumber, was, wouldBe } in proof.differences"
        :key="`${cause} ${countryCode} ${regionName} ${setting}`"
        class="flex gap-4 py-2.5"
      >
        <div class="min-w-0 grow wrap-anywhere">
          <span class="font-medium text-highlighted">
            {{
              $t(
                `consoleMove.proof.${countryCode ? 'orders' : 'rounded'}`,
                { n: number(orderCount), country: [regionName, nameOf(countryCode)].filter(Boolean).join(', ') },
                orderCount,
              )
            }}:
          </span>
          {{ $t(`consoleMove.proof.causes.${cause}`, { was: money(was), wouldBe: wouldBe ? money(wouldBe) : '' }) }}
          <p class="text-muted">
            {{
              [setting, orderNumber && $t('consoleMove.proof.example', { number: orderNumber })]
                .filter(Boolean)
                .join(' · ')
            }}
          </p>
        </div>
        <ConsoleLink
          v-if="countryCode"
          :to="settingOf(cause, countryCode)"
          class="shrink-0 text-primary hover:underline"
        >
          {{ $t(`consoleMove.proof.${cause === 'TAX' ? 'taxes' : 'zones'}`) }}
        </ConsoleLink>
      </li>
    </ul>
  </section>
</template>
