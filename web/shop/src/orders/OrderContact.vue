<script setup lang="ts">
import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import { useSession } from '@/account/useSession'
import { graphql } from '@/graphql/tada'

/** The address that an order's emails go to. Only staff can open an order that is not their own. */
const props = defineProps<{ orderId: string }>()
const { user, isStaff } = useSession()
const { data } = useQuery({
  query: graphql('query OrderContact($id: ID!) { order(id: $id) { id customer { id email } } }'),
  variables: computed(() => ({ id: props.orderId })),
  pause: computed(() => !isStaff.value),
})
const email = computed(() => (isStaff.value ? data.value?.order?.customer : user.value)?.email)
</script>

<template>
  <section v-if="email">
    <h2 class="text-sm text-muted">{{ $t('checkout.contact.title') }}</h2>
    <p class="mt-1 wrap-anywhere">{{ email }}</p>
  </section>
</template>
