// Reads the messages and notes of a sequence diagram from the lanes of a run.

import { assert } from '../../../base/core/assert.ts'
import { type Lane, type LaneGroup, type Track, tones } from '../../../base/core/lanes/lane.ts'
import { FAULT, HEALED, LIMIT } from '../../../base/core/trace/eventKinds.ts'
import { kindOf, subjectAt, subjectOf, type Trace } from '../../../base/core/trace/trace.ts'
import type { LabEvents, LabModel } from '../../results/labModel.ts'
import type { MessageType, Sequence, SequenceMessage } from '../../results/sequence.ts'
import { notableRows } from '../../results/story/notableEvents.ts'

const NOTED_KINDS = [FAULT, HEALED, LIMIT]

/** The lab's own sequence, or else that of the lanes. `group` has all lanes. */
export const sequenceOf = ({ events }: LabModel, trace: Trace, group: LaneGroup): Sequence =>
  events.sequence?.(trace) ?? sequenceOfLanes(events, trace, group)

/** The notes are the faults, the dots that the timeline shows by default, and each new leader. */
function sequenceOfLanes({ messageOf }: LabEvents, trace: Trace, { lanes }: LaneGroup): Sequence {
  assert(messageOf !== undefined, 'a lab needs either sequence or messageOf')
  const client = trace.subjects.findIndex(({ kind }) => kind === 'client')
  const rows = new Set([
    ...notableRows(trace).filter((row) => NOTED_KINDS.includes(kindOf(trace, row))),
    ...lanes.flatMap((lane) => lane.tracks.flatMap((track) => notedRows(trace, lane, track))),
  ])

  function endsOf({ way, other, row }: Track): readonly [from: number, to: number] {
    if (other !== undefined)
      return [subjectOf(trace, row[0]), trace.subjects.findIndex(({ name }) => name === lanes[other].name)]
    const { host } = subjectAt(trace, row[0])
    const broker = trace.subjects.findIndex((subject) => subject.kind === 'broker' && subject.host === host)
    return way === 'back' ? [broker, client] : [client, broker]
  }

  return {
    messages: lanes.flatMap(({ tracks, labels }) =>
      tracks
        .filter(({ mark }) => mark === 'message' || mark === 'arrow')
        .flatMap((track) =>
          messagesOf(track, labels, endsOf(track), (row) => messageOf(trace, row, track.way === 'back')),
        ),
    ),
    notes: [...rows].map((row) => ({
      row,
      // The caller, the connections and the partitions are parts of the client.
      over: client < 0 || subjectAt(trace, row).kind === 'broker' ? subjectOf(trace, row) : client,
    })),
  }
}

function notedRows(trace: Trace, { role, measures }: Lane, { mark, detail, refers, row, tone }: Track): number[] {
  if (measures && refers) return []
  // The success of each batch would only repeat its response.
  if (mark === 'dot' && !detail)
    return [...row].filter((each, i) => tones[tone[i]] !== 'healthy' || subjectAt(trace, each).kind !== 'partition')
  return mark === 'span' && role === 'summary' ? [...row].filter((_, i) => tones[tone[i]] === 'leads') : []
}

const messagesOf = (
  track: Track,
  labels: Lane['labels'],
  [from, to]: readonly [number, number],
  typeOf: (row: number) => MessageType,
): SequenceMessage[] =>
  Array.from(track.row, (row, i) => {
    const [detail] = labels[track.label[i]].details
    return { at: track.from[i], endsAt: track.to[i], row, from, to, ...typeOf(row), detail, isLost: track.lost[i] > 0 }
  })
