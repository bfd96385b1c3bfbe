<script setup lang="ts">
import { useToast } from '@nuxt/ui/composables/useToast'
import { useQuery } from '@urql/vue'
import { computed, reactive, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { PostQuery } from '@/blog/documents'
import { generalErrors } from '@/graphql/errors'
import { useAction } from '@/graphql/useAction'
import { useShop } from '@/shop/useShop'
import ActionErrors from '@/ui/ActionErrors.vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import FieldForm from '@/ui/FieldForm.vue'
import SelectField from '@/ui/SelectField.vue'
import TextField from '@/ui/TextField.vue'
import { slugOf } from '../pages/usePageEditor'
import ReadOnlyUnless from '../parts/access/ReadOnlyUnless.vue'
import QuietButton from '../parts/buttons/QuietButton.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import MarkdownField from '../parts/editor/MarkdownField.vue'
import { useFields } from '../parts/forms/useFields'
import { useLeaveWarning } from '../parts/forms/useLeaveWarning'
import PageHead from '../parts/layout/PageHead.vue'
import { localMinute, readLocalMinute } from '../parts/time/localTime'
import ImageField from '../settings/ImageField.vue'
import { DeletePostMutation, SavePostMutation } from './documents'

/** The editor of a blog post, or of a new one. */
const props = defineProps<{ blog?: string; slug?: string }>()
const { t } = useI18n()
const { shop } = useShop()
const router = useRouter()
const toast = useToast()
const { data, error, executeQuery } = useQuery({
  query: PostQuery,
  variables: computed(() => ({ blog: props.blog ?? '', slug: props.slug ?? '' })),
  pause: computed(() => !props.slug),
  requestPolicy: 'network-only',
})
const post = computed(() => (props.slug ? data.value?.post : undefined))
const { run, pending, userErrors, fault } = useAction(SavePostMutation)
const deletion = useAction(DeletePostMutation)
const isDeleting = ref(false)
const form = reactive({
  blog: 'news',
  slug: '',
  title: '',
  author: '',
  excerpt: '',
  imageUrl: '',
  markdown: '',
  publishedAt: '',
  status: 'published',
})
const field = useFields(form, 'consolePosts')
const statuses = computed(() => ['published', 'draft'].map((value) => ({ value, text: t(`consolePages.${value}`) })))
let original = JSON.stringify(form)
useLeaveWarning(() => JSON.stringify(form) !== original)

watch(post, (saved) => {
  if (!saved) return
  for (const name of ['blog', 'slug', 'title', 'author', 'excerpt', 'imageUrl', 'markdown'] as const)
    form[name] = saved[name] ?? ''
  form.publishedAt = localMinute(new Date(saved.publishedAt), shop.value.timeZone)
  form.status = saved.published ? 'published' : 'draft'
  original = JSON.stringify(form)
})
watch(
  () => form.title,
  (title, before) => {
    if (!props.slug && form.slug === slugOf(before)) form.slug = slugOf(title)
  },
)

const date = () => readLocalMinute(form.publishedAt, shop.value.timeZone)
const rules = () =>
  form.publishedAt && !date() ? [{ name: 'publishedAt', message: t('consolePosts.errors.publishedAt') }] : []

async function finish(result: Promise<unknown>, message: 'saved' | 'deleted') {
  if (!(await result)) return
  original = JSON.stringify(form)
  toast.add({ title: t(`consolePosts.${message}`), icon: 'i-lucide-check' })
  await router.push({ name: 'console-posts' })
}

const save = ({ status, ...texts }: typeof form) =>
  run({ ...texts, published: status === 'published', publishedAt: date(), expectedRevision: post.value?.revision })
</script>

<template>
  <PageHead
    :title="$t(slug ? 'consolePosts.edit' : 'consolePosts.new')"
    :up="{ to: { name: 'console-posts' }, text: $t('consolePosts.title') }"
  >
    <QuietButton v-if="post" :to="`/blogs/${blog}/${slug}`" icon="i-lucide-store">
      {{ $t('consoleProducts.inShop') }}
    </QuietButton>
  </PageHead>
  <ReadOnlyUnless v-if="post || !slug" permission="SETTINGS_WRITE">
    <FieldForm
      :state="form"
      domain="consolePosts"
      :errors="userErrors"
      :rules="rules"
      class="max-w-3xl"
      @submit="finish(save(form), 'saved')"
    >
      <TextField v-bind="field('title')" :label="$t('consolePages.fields.title')" />
      <MarkdownField v-model="form.markdown" name="markdown" :label="$t('consolePages.fields.markdown')" />
      <TextField v-bind="field('excerpt')" maxlength="1000" optional />
      <ImageField
        v-model="form.imageUrl"
        name="imageUrl"
        :label="$t('consoleStorefront.fields.image')"
        :help="$t('consolePosts.imageHelp')"
      />
      <div class="grid gap-5 sm:grid-cols-2">
        <TextField v-bind="field('blog')" :readonly="Boolean(slug)" />
        <TextField
          v-bind="field('slug')"
          :label="$t('consolePages.fields.slug')"
          :help="`/blogs/${form.blog}/${form.slug}`"
          :readonly="Boolean(slug)"
        />
        <SelectField v-model="form.status" :label="$t('consolePages.status')" :options="statuses" large />
        <TextField
          v-bind="field('publishedAt', 'date')"
          type="datetime-local"
          :help="$t('consolePosts.dateHelp', { zone: shop.timeZone })"
          optional
        />
        <TextField v-bind="field('author')" maxlength="100" optional />
      </div>
      <ActionErrors domain="consolePosts" :errors="generalErrors(userErrors)" :fault="fault" />
      <UButton type="submit" :loading="pending" class="mr-3">{{ $t('console.save') }}</UButton>
      <SecondaryButton v-if="post" @click="isDeleting = true">
        {{ $t('consolePosts.delete') }}
      </SecondaryButton>
    </FieldForm>
  </ReadOnlyUnless>
  <FaultNotice v-else-if="error" :fault="error" @retry="executeQuery()" />
  <p v-else-if="data" class="text-muted">{{ $t('console.errors.PAGE_NOT_FOUND') }}</p>
  <FormDialog
    v-if="isDeleting && post"
    :title="$t('consolePosts.delete')"
    :text="post.title"
    :confirm="$t('consolePosts.delete')"
    destructive
    :action="deletion"
    :submit="() => post && finish(deletion.run({ id: post.id }), 'deleted')"
    @close="isDeleting = false"
  />
</template>
