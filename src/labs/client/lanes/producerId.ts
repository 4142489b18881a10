// The lane of a new idempotent producer's request for its ID: the nodes that it waits for, its requests and its sleeps.

import { finishTracks, Labels, TrackColumns } from '../../../base/core/lanes/columns.ts'
import { detailed, type LabelSource } from '../../../base/core/lanes/label.ts'
import type { Lane, Tone } from '../../../base/core/lanes/lane.ts'
import { kindOf, subjectAt, type Trace, timeOfRow, wordAt } from '../../../base/core/trace/trace.ts'
import * as kind from '../../../simulation/client/trace/events.ts'
import * as producerKind from '../../../simulation/client/trace/producerEvents.ts'
import { awaitedConnection, findProducerIdEvents } from '../../shared/client/results/producerId.ts'

/** Empty if the producer does not request an ID. */
export function producerIdLanes(trace: Trace): Lane[] {
  const { steps, received } = findProducerIdEvents(trace)
  if (steps.length === 0) return []
  const labels = new Labels()
  const spans = new TrackColumns('span', labels)
  const dots = new TrackColumns('dot', labels)
  steps.forEach((row, i) => {
    const next = steps.at(i + 1)
    const from = timeOfRow(trace, row)
    const to = next === undefined ? Number.POSITIVE_INFINITY : timeOfRow(trace, next)
    if (to > from && kindOf(trace, row) !== kind.COMPLETED) spans.push(from, to, ...styleOf(trace, row, next), row)
  })
  if (received >= 0) dots.push(timeOfRow(trace, received), timeOfRow(trace, received), 'healthy', 'received', received)
  const tracks = finishTracks([spans, dots], trace.until)
  return [{ id: 'producer id', name: 'Producer ID', about: '', labels: labels.all, tracks }]
}

function styleOf(trace: Trace, row: number, next: number | undefined): [Tone, LabelSource] {
  if (kindOf(trace, row) === producerKind.SLEEP) return ['backoff', detailed('backoff', 'retry.backoff.ms')]
  if (kindOf(trace, row) === producerKind.AWAITS_PRODUCER_ID)
    return ['plain', `waits for ${trace.subjects[awaitedConnection(trace, row)]?.name ?? 'an available broker'}`]
  const { name } = subjectAt(trace, row)
  if (next === undefined) return ['plain', detailed('in flight', name)]
  return wordAt(trace, next, 'outcome') === 'response'
    ? ['healthy', detailed('request', name)]
    : ['failed', detailed('no response', name)]
}
