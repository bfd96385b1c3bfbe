export type Tone = 'good' | 'busy' | 'warning' | 'bad' | 'quiet'

export const TONE_CLASSES: Record<Tone, string> = {
  good: 'text-success',
  busy: 'text-info',
  warning: 'text-warning',
  bad: 'text-error',
  quiet: 'text-muted',
}
