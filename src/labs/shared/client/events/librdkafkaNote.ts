// The note that says how close a run of librdkafka is to the real client.

import { type LabNote, LIBRDKAFKA_BASIS } from '../../../../analysis/results/notes/note.ts'
import { eventsOfKind, type Trace, wordAt } from '../../../../base/core/trace/trace.ts'
import { clientRoles, LIBRDKAFKA_NAME, usesLibrdkafka } from '../../../../base/kafka/clients.ts'
import { FAULT } from '../../../../simulation/client/trace/events.ts'
import { ASKED } from '../../../../simulation/client/trace/producerEvents.ts'

const BASIS = `The simulation of ${LIBRDKAFKA_NAME} comes close to recordings of the real client, but does not match them exactly.`

/** Empty if the run has only Java clients. `ofLab` has what else is approximated in it. Each item follows `for`. */
export function librdkafkaNotes(trace: Trace, ofLab: readonly (string | false)[] = []): LabNote[] {
  if (!clientRoles.some((role) => usesLibrdkafka(trace, role))) return []
  const ofProducer = usesLibrdkafka(trace, 'producer') ? approximatedOfProducer(trace) : []
  const items = [...ofProducer, ...ofLab].filter((item) => item !== false)
  const text = items.length > 0 ? `${BASIS} It does not follow the real client’s rules for` : BASIS
  return [{ id: LIBRDKAFKA_BASIS, level: 'method', text: [text], items, amount: items.length }]
}

function approximatedOfProducer(trace: Trace): (string | false)[] {
  const calls = new Set(eventsOfKind(trace, ASKED).map((event) => wordAt(trace, event, 'what')))
  const partitions = trace.subjects.filter(({ kind }) => kind === 'partition').length
  const brokers = trace.subjects.filter(({ kind }) => kind === 'broker').length
  return [
    partitions > brokers && 'several partitions on one broker',
    calls.has('partitionsFor') && 'partitionsFor()',
    calls.has('close') && 'close() and later calls',
    eventsOfKind(trace, FAULT).some((event) => wordAt(trace, event, 'what') === 'new address') &&
      'the cache of addresses',
  ]
}
