// The color tokens of theme.css, for images, which have no style sheet. A test keeps the two equal.

const light = {
  paper: '#f4f5f8',
  card: '#fff',
  ink: '#14171f',
  ink2: '#4d5566',
  ink3: '#626a7b',
  line: '#dde1e9',
  line2: '#eceff4',
  edge: '#8b93a4',
  act: '#2450d3',
  kernel: '#f0b252',
  'kernel-ink': '#5b3a05',
  config: '#7d9cf5',
  'config-ink': '#0f2568',
  ready: '#57b899',
  'ready-ink': '#0b3b2d',
  leads: '#7a5af0',
  'leads-ink': '#fff',
  'leads-line': '#6a45e6',
  backoff: '#c6ccd8',
  changing: '#9ca5b6',
  fail: '#c2263f',
  'on-fail': '#fff',
  'fail-soft': '#fbe6ea',
  good: '#0e7350',
  warn: '#8a5a00',
  'good-soft': '#dcf2e8',
  'config-soft': '#dfe7fd',
  'warn-soft': '#fcebcd',
}

export type Palette = Readonly<typeof light>

const dark: Palette = {
  paper: '#1e232d',
  card: '#171b23',
  ink: '#eef1f6',
  ink2: '#b3bac8',
  ink3: '#949db0',
  line: '#2a303c',
  line2: '#212632',
  edge: '#6b7487',
  act: '#8eaaff',
  kernel: '#94600f',
  'kernel-ink': '#fff3dc',
  config: '#3f62cf',
  'config-ink': '#eef2ff',
  ready: '#23785d',
  'ready-ink': '#e5fff5',
  leads: '#6d52d6',
  'leads-ink': '#f5f2ff',
  'leads-line': '#a996ff',
  backoff: '#3a4252',
  changing: '#586277',
  fail: '#ff7d90',
  'on-fail': '#2a0a10',
  'fail-soft': '#3a1d25',
  good: '#5fd0a5',
  warn: '#efbf6c',
  'good-soft': '#14332a',
  'config-soft': '#26387a',
  'warn-soft': '#35290f',
}

export const palettes = { light, dark } as const

/** The palette's color for each tone of a result, as in theme.css. */
export const TONE_COLORS = { kernel: 'warn', setting: 'config-ink', good: 'good', bad: 'fail', plain: 'ink' } as const

/** The color behind a result of each tone. */
export const TONE_GROUNDS = {
  kernel: 'warn-soft',
  setting: 'config-soft',
  good: 'good-soft',
  bad: 'fail-soft',
  plain: 'line',
} as const
