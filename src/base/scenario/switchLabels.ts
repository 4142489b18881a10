// The display labels of behavior switch values.

import type { SwitchName } from './scenario.ts'
import { switchNamed } from './switches.ts'

/** Switch values are stored in links, so they never change. These labels replace the unclear ones. */
const valueLabels: { readonly [value: string]: string } = {
  true: 'yes',
  false: 'no',
  asked: 'enabled',
  endless: 'unlimited',
  'in turn': 'next update',
  'at once, looked through': 'separate request',
  'at once, in full': 'full update',
  'records or mark': 'records or high watermark',
  'its own': 'Voted',
  lazy: 'when choosing a node',
  'tcp up': 'TCP connected',
  'asks for an update': 'requests an update',
  'at once': 'immediately',
  'when asked for': 'when requested',
  'no node left': 'no node available',
  trigger: 'also after a timeout',
  'connect start': 'start of the attempt',
  once: 'once per client',
  oldest: 'oldest request',
  'each, at its deadline': 'each request',
  fails: 'fails the update',
  'frees its memory': 'freed immediately',
  'keeps its memory': 'freed with the request',
  'stale voters': 'voters without a recent Fetch',
  'best node': 'leader or bootstrap node',
  'bootstrap once timed out': 'bootstrap nodes only',
  'by id': 'by ID',
  'sent, bounds the wait': 'sent, with a busy loop',
  'longest backoff': 'after the maximum backoff',
  'one epoch round': 'end of the last epoch',
  'position first': 'update position first',
  'stays unless unclean': 'stays without unclean election',
  hundreds: '100 ms steps',
  fifties: '50 ms steps',
  'fifties less one': '50 ms steps, 1 step fewer',
}

/** For example, `yes` or `oldest attempt`. A release that lacks the switch has no value. */
export const formatSwitchValue = (value: string | boolean | undefined): string =>
  value === undefined ? 'not available' : (valueLabels[String(value)] ?? String(value))

/** A value such as `last visited` is clear by itself. Booleans, `none` and relabeled values also need the switch's label. */
export const shortSwitchText = (name: SwitchName, value: string | boolean | undefined): string =>
  typeof value === 'string' && value !== 'none' && !(value in valueLabels)
    ? value
    : `${switchNamed(name).label}: ${formatSwitchValue(value)}`
