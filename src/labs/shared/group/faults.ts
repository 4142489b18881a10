// The faults of a group's consumers and of its coordinator.

import { formatDuration } from '../../../base/core/text/duration.ts'
import {
  type FaultKindRecord,
  formatExtraLatency,
  menuCommands,
  restartWording,
} from '../../../base/scenario/faultKind.ts'
import { linkFields } from '../../../base/scenario/faults.ts'
import type { ValuesOf } from '../../../base/scenario/fields/field.ts'
import { duration } from '../../../base/scenario/fields/scalars.ts'
import type { GroupFaultKind } from '../../../simulation/group/input/world.ts'

/** In ms. */
export const DEFAULT_DOWNTIME = 10_000
export const DEFAULT_GAP = 10_000

const ownFields = {
  downtime: duration({
    name: 'The downtime of a consumer',
    isInSeconds: true,
    label: 'Downtime',
    help: 'How long each consumer is down before it starts again.',
    min: 1,
    usual: DEFAULT_DOWNTIME,
    isFactor: true,
  }),
  gap: duration({
    name: 'The gap between restarts',
    isInSeconds: true,
    label: 'Gap',
    help: 'How long after one consumer has started again the next consumer closes.',
    usual: DEFAULT_GAP,
    isFactor: true,
  }),
}

declare module '../../../base/scenario/faults.ts' {
  interface FaultValues extends ValuesOf<typeof ownFields> {}
}

const kinds = {
  crash: {
    label: 'is killed',
    asVariant: 'a killed consumer',
    plural: 'are killed',
    usual: [menuCommands.kill[0], 'The process crashes without leaving the group'],
    noun: 'crash',
    help: 'The process ends without committing or leaving the group. It restarts when the fault ends.',
    wording: restartWording('is killed'),
  },
  close: {
    label: 'closes',
    asVariant: 'a normal close',
    plural: 'close',
    usual: ['Close it', 'It commits and leaves the group'],
    noun: 'shutdown',
    help: 'The consumer finishes its batch, commits and leaves the group. A static member (one with group.instance.id) does not leave, and keeps its partitions until its session expires. The consumer restarts when the fault ends.',
    wording: restartWording('closes'),
  },
  'close without leaving': {
    label: 'closes without leaving',
    asVariant: 'an unannounced close',
    plural: 'close without leaving',
    noun: 'shutdown',
    help: 'The consumer finishes its batch and commits, but does not leave the group, as in Kafka Streams. It keeps its partitions until its session expires. It restarts when the fault ends.',
    wording: restartWording('closes without leaving'),
  },
  start: {
    label: 'starts',
    asVariant: 'a new consumer',
    plural: 'start',
    noun: 'start',
    help: 'The consumer does not run before this time. Then it joins the group.',
    isMomentary: true,
  },
  pause: {
    label: 'freezes',
    asVariant: 'a frozen consumer',
    formerLabel: 'pauses',
    plural: 'freeze',
    usual: menuCommands.freeze,
    noun: 'freeze',
    help: 'The whole process freezes, as in a long garbage collection. The consumer’s heartbeats stop too.',
  },
  'slow batch': {
    label: 'has a slow batch',
    plural: 'have a slow batch',
    usual: ['Make it hang in a batch', 'The application stops calling poll()'],
    noun: 'slow batch',
    help: 'The next batch takes as long as the fault lasts, regardless of its size. If the fault has no end, the application hangs forever. To slow down every batch, raise the time per record.',
    wording: {
      end: 'Done at',
      phrase: ({ at, until }, format) =>
        `${until === undefined ? 'hangs in a batch' : `needs ${format(until - at)} for one batch`} at ${format(at)}`,
    },
  },
  'cut link': {
    label: 'has a cut link',
    asVariant: 'a cut link',
    plural: 'have a cut link',
    usual: menuCommands.offline,
    noun: 'link cut',
    help: 'The consumer cannot reach any broker. After the fault, its requests and their responses arrive when TCP next retransmits them, or when the consumer has opened a new connection.',
  },
  'slow link': {
    label: 'has a slow link',
    plural: 'have a slow link',
    usual: menuCommands.slowLink,
    noun: 'slow link',
    help: 'Messages to and from the coordinator take longer. If several of these faults overlap, only the largest extra latency applies.',
    fields: { slower: linkFields.slower },
    details: formatExtraLatency,
  },
  'move coordinator': {
    label: 'coordinator moves',
    usual: ['Move it to another broker', 'The group has no coordinator during the move'],
    noun: 'coordinator move',
    help: 'The group has no coordinator while the fault lasts. Since Kafka 2.5, the consumers keep reading in that time. Older consumers stop after their session timeout. When the fault ends, another broker has loaded the group, and all session timers restart.',
    wording: {
      target: 'coordinator',
      end: 'Ready at',
      phrase: ({ at, until }, format) =>
        `moves to another broker at ${format(at)} and ${until === undefined ? 'stays unavailable' : `is ready at ${format(until)}`}`,
    },
  },
  'rolling restart': {
    label: 'consumers restart one by one',
    noun: 'consumer restart',
    help: 'The consumers restart one after another. Each consumer closes, and starts again after the downtime. Then the gap passes before the next consumer closes.',
    isMomentary: true,
    fields: ownFields,
    details: ({ downtime = DEFAULT_DOWNTIME, gap = DEFAULT_GAP }) =>
      `${formatDuration(downtime)} down, ${formatDuration(gap)} gap`,
    wording: { target: 'group', end: '', phrase: ({ at }, format) => `starts a rolling restart at ${format(at)}` },
    parts: ({ at, on, downtime = DEFAULT_DOWNTIME, gap = DEFAULT_GAP }, nodes) =>
      Array.from({ length: nodes }, (_, node) => {
        const closesAt = at + node * (downtime + gap)
        return { at: closesAt, until: closesAt + downtime, kind: 'close', node, on }
      }),
  },
} satisfies Record<GroupFaultKind, FaultKindRecord>

export const groupFaults: { readonly [kind in GroupFaultKind]: FaultKindRecord } = kinds
