// Compares the offsets that the members of a recorded group have read with those of simulated runs.

import { formatCount } from '../../../../base/core/text/grammar.ts'
import { eventsOfKind, fieldOf, restFieldsOf, subjectOf, type Trace } from '../../../../base/core/trace/trace.ts'
import { FIRST_CONSUMER_SUBJECT, READING, REPEATED } from '../../../../simulation/group/trace/events.ts'
import type { Difference } from '../recording.ts'
import type { GroupCase, ReadRange } from './input.ts'

/** Records arrive in the background, so the count can differ by this much for each partition that moves. */
const TOLERANCE_RECORDS = 3

export class OffsetComparison {
  private readonly readers: string
  private readonly partitions: readonly PartitionReads[]
  private simulatedReaders: string | undefined
  private least = Infinity
  private most = -Infinity

  constructor(private readonly recording: GroupCase) {
    const { members, partitions } = recording.input
    const reads = members.map(({ name }) => recording.seen[name]?.read ?? [])
    this.readers = this.namesOf((member) => reads[member].length > 0)
    this.partitions = Array.from({ length: partitions }, (_, partition) => readsOf(reads, partition))
  }

  private namesOf(reads: (member: number) => boolean): string {
    return (
      this.recording.input.members.flatMap(({ name }, member) => (reads(member) ? name : [])).join(', ') || 'nobody'
    )
  }

  addRun(trace: Trace): void {
    const reading = eventsOfKind(trace, READING).filter((event) => restFieldsOf(trace, event).length > 0)
    if (this.simulatedReaders !== this.readers)
      this.simulatedReaders = this.namesOf((member) =>
        reading.some((event) => subjectOf(trace, event) === FIRST_CONSUMER_SUBJECT + member),
      )
    const twice = eventsOfKind(trace, REPEATED).reduce((sum, event) => sum + fieldOf(trace, event, 'records'), 0)
    this.least = Math.min(this.least, twice)
    this.most = Math.max(this.most, twice)
  }

  /** A simulated group never skips an offset, because each owner starts at the committed one. */
  difference(): Difference | undefined {
    const { partitions, least, most, readers, simulatedReaders } = this
    const differs = (expected: string, got: string, index = 0): Difference => ({ what: 'read', index, expected, got })
    if (readers !== simulatedReaders) return differs(`records for ${readers}`, `records for ${simulatedReaders}`)
    const skipping = partitions.findIndex(({ skipped }) => skipped !== undefined)
    if (skipping >= 0) return differs(`offset ${partitions[skipping].skipped} skipped`, 'no offset skipped', skipping)
    const twice = partitions.reduce((sum, each) => sum + each.twice, 0)
    const tolerance = TOLERANCE_RECORDS * partitions.filter(({ moves }) => moves).length
    const fits = twice >= least - tolerance && twice <= most + tolerance
    return fits ? undefined : differs(`${formatCount(twice, 'record')} read twice`, `${least} to ${most}`)
  }
}

/** `twice` counts an offset once, however often it was repeated. `skipped` is the first offset that nobody read. */
type PartitionReads = { readonly twice: number; readonly skipped: number | undefined; readonly moves: boolean }

function readsOf(byMember: readonly (readonly ReadRange[])[], partition: number): PartitionReads {
  const own = byMember.map((read) => read.filter(([each]) => each === partition))
  const ranges = own
    .flat()
    .map(([, , , first, last]) => ({ first, end: last + 1 }))
    .sort((a, b) => a.first - b.first)
  let readTo = ranges[0]?.first ?? 0
  let repeatedTo = readTo
  let twice = 0
  let skipped: number | undefined
  for (const { first, end } of ranges) {
    if (first > readTo) skipped ??= readTo
    twice += Math.max(0, Math.min(end, readTo) - Math.max(first, repeatedTo))
    repeatedTo = Math.max(repeatedTo, Math.min(end, readTo))
    readTo = Math.max(readTo, end)
  }
  return { twice, skipped, moves: own.filter(({ length }) => length > 0).length > 1 }
}
