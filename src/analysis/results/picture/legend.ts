// What the colors mean. They mean the same in all labs.

import { labelText } from '../../../base/core/lanes/label.ts'
import { type Lane, type LaneGroup, type Tone, type Track, tones } from '../../../base/core/lanes/lane.ts'

export type LegendEntry = {
  /** The tones that have this meaning. The first one is shown as the sample. */
  readonly tones: readonly Tone[]
  readonly meaning: string
  /** The name of its color in theme.css. */
  readonly token: string
  /** The longer text of the help dialog. */
  readonly help: string
}

export const legend: readonly LegendEntry[] = [
  {
    tones: ['kernel'],
    meaning: 'the kernel',
    token: 'kernel',
    help: 'Amber: a timer or a wait that depends on the kernel',
  },
  {
    tones: ['setting'],
    meaning: 'a setting',
    token: 'config',
    help: 'Blue: a timer or a wait that depends on a Kafka setting. The hollow part of a timer is the time that was left. A pale timer does not affect the result',
  },
  {
    tones: ['healthy'],
    meaning: 'working',
    token: 'ready',
    help: 'Green: working, such as a ready connection or a replica that is in sync',
  },
  { tones: ['leads'], meaning: 'leader', token: 'leads', help: 'Violet: a leader' },
  {
    tones: ['pending', 'changing'],
    meaning: 'waiting or changing',
    token: 'changing',
    help: 'Gray: waiting or changing, such as a pending record, an election or a rebalance',
  },
  { tones: ['backoff'], meaning: 'backoff', token: 'backoff', help: 'Hatched gray: a backoff before the next attempt' },
  {
    tones: ['failed', 'collateral'],
    meaning: 'failed or stopped',
    token: 'fail',
    help: 'Red: failed, lost or stopped. Pale red is a fault, and cross-hatched red is a side effect. A short vertical line marks where a timer expires, and a cross marks a lost message',
  },
]

/** A part of a result with less than this share of its bar can hardly be seen. */
const VISIBLE_SHARE = 0.005

const hasWidePart = ({ from, to, tone }: Track, wanted: Tone): boolean =>
  tone.some((each, i) => tones[each] === wanted && to[i] - from[i] > VISIBLE_SHARE * (to[to.length - 1] - from[0]))

/** More states of a fault share a general entry. */
const MAX_FAULT_STATES = 2

function faultStatesOf({ tracks, labels, node }: Lane): string[] {
  const faults = tracks.flatMap(({ tone, label }) => [...label].filter((_, i) => tones[tone[i]] === 'fault'))
  // The states of a node can differ only in a detail, as `down` and `down, fenced` do.
  return faults.map((index) => (node ? labels[index].name : labelText(labels[index])))
}

/** What stands before a meaning in the legend: a color, or a mark of a timer. */
export type LegendSample = Tone | 'hollow' | 'tick' | 'cross' | 'resets'

/** The colors and marks that the visible lanes use. A state has words on its bar, but a short fault may lack the room. */
export function legendOf(shown: readonly LaneGroup[]): (readonly [sample: LegendSample, meaning: string])[] {
  const lanes = shown.flatMap((group) => group.lanes)
  const timers = lanes.flatMap(({ timer }) => timer ?? [])
  const hasTone = ({ tracks }: Lane, tone: Tone): boolean =>
    tracks.some((track) => track.tone.includes(tones.indexOf(tone)))
  if (timers.length === 0 && lanes.every(({ kind }) => kind !== 'state'))
    return legend
      .filter((entry) => entry.tones.some((tone) => lanes.some((lane) => hasTone(lane, tone))))
      .map((entry) => [entry.tones[0], entry.meaning])
  const occurs = (tone: Tone): boolean =>
    timers.some(({ owner }) => owner === tone) ||
    lanes.some((lane) => lane.result && lane.tracks.some((track) => hasWidePart(track, tone)))
  const isLate = timers
    .filter(({ checks }) => !checks)
    .some(({ periods }) =>
      periods.some(({ armedAt, deadline, endedAt }) => endedAt - deadline > VISIBLE_SHARE * (deadline - armedAt)),
    )
  const grays: string[] = []
  if (timers.some(({ racesWith, race }) => racesWith && race)) grays.push('a message on the network')
  if (occurs('pending')) grays.push('another wait')
  if (isLate) grays.push('timeout noticed late')
  const faults = [...new Set(lanes.flatMap((lane) => (lane.kind === 'state' ? faultStatesOf(lane) : [])))]
  const faultMeaning = faults.length > MAX_FAULT_STATES ? 'failed or stopped' : faults.join(', ')
  const entries: [LegendSample, string, boolean][] = [
    ['kernel', 'the kernel', occurs('kernel')],
    ['setting', 'a setting', occurs('setting')],
    ['pending', grays.join(', or '), grays.length > 0],
    ['hollow', 'time left', timers.length > 0],
    ['tick', 'expires', timers.length > 0],
    ['resets', 'reset', timers.some(({ resets }) => resets.length > 0)],
    ['cross', 'packet lost', timers.some(({ periods }) => periods.some(({ losses }) => losses?.length))],
    ['fault', faultMeaning, faults.length > 0],
  ]
  return entries.filter(([, , isUsed]) => isUsed).map(([sample, meaning]) => [sample, meaning])
}
