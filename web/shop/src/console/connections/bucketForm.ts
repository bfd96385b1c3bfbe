import { given } from './connectionForm'
import type { Connections } from './useConnections'

type Saved = Pick<Connections['bucket'], 'url' | 'endpoint' | 'region'>

/** The form for the bucket of backups, with its saved location. `password` is the admin's own. */
export const bucketForm = ({ url, endpoint, region }: Saved) => ({
  url: url ?? '',
  endpoint: endpoint ?? '',
  region: region ?? '',
  accessKeyId: '',
  secretAccessKey: '',
  password: '',
})

type BucketForm = ReturnType<typeof bucketForm>

export const bucketValidity = (form: BucketForm) => ({
  url: /^(s3:\/\/)?\w[\w./-]*$/.test(form.url.trim()),
  endpoint: true,
  region: Boolean(given(form.region) ?? given(form.endpoint)),
  accessKeyId: Boolean(given(form.accessKeyId)),
  secretAccessKey: Boolean(given(form.secretAccessKey)),
})

export const bucketInput = ({ url, endpoint, region, accessKeyId, secretAccessKey }: BucketForm) => ({
  url,
  endpoint: given(endpoint),
  region: given(region),
  accessKeyId,
  secretAccessKey,
})

/** Whether the form names another bucket than the file of the present recovery key does. */
export const isMoved = (form: BucketForm, saved: Saved) => (['url', 'endpoint', 'region'] as const).some((name) => form[name].trim() !== (saved[name] ?? ''))
