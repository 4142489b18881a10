// What the fetches of a run do. A follower gets a record with one fetch. The leader learns of that only from the offset of
// the next one, so that fetch confirms the record (Partition.updateFollowerFetchState).

import { memoize } from '../../../base/core/memoize.ts'
import { letterOf } from '../../../base/core/text/letter.ts'
import { eventsOfKind, hasKind, restFieldsOf, subjectAt, type Trace } from '../../../base/core/trace/trace.ts'
import * as kind from '../../../simulation/replication/trace/events.ts'
import { recordRange } from '../../../simulation/replication/trace/names.ts'
import { stepAt } from '../results/recordOutcomes.ts'

/** `received` and `confirmed` have the ids of records. */
type Fetch = {
  readonly step: number
  readonly broker: number
  readonly received: readonly number[]
  readonly confirmed: readonly number[]
}

export const fetchesOf = memoize((trace: Trace): Fetch[] => {
  const unconfirmed = new Map<number, readonly number[]>()
  const fetches: Fetch[] = []
  for (const event of eventsOfKind(trace, kind.REPLICA_FETCH, kind.LOG_CUT, kind.LOG_LOST)) {
    const { host: broker = 0 } = subjectAt(trace, event)
    const [earlier, records] = [unconfirmed.get(broker) ?? [], restFieldsOf(trace, event)]
    const isFetch = hasKind(trace, event, kind.REPLICA_FETCH)
    if (isFetch) fetches.push({ step: stepAt(trace, event), broker, received: records, confirmed: earlier })
    unconfirmed.set(broker, isFetch ? records : earlier.filter((id) => !records.includes(id)))
  }
  return fetches
})

/** `C fetches m0` or `C confirms m0`. Undefined if the step does neither. */
export function describeFetch(trace: Trace, step: number): string | undefined {
  const { broker = 0, received = [], confirmed = [] } = fetchesOf(trace).find((each) => each.step === step) ?? {}
  if (received.length > 0) return `${letterOf(broker)} fetches ${recordRange(received)}`
  return confirmed.length > 0 ? `${letterOf(broker)} confirms ${recordRange(confirmed)}` : undefined
}
