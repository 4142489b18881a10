// Whether healthy consumers get and keep their partitions. Times are in ms.

import { formatDuration } from '../../../core/text/duration.ts'
import { formatCount } from '../../../core/text/grammar.ts'
import { rowsOfKind } from '../../../core/trace/trace.ts'
import type { Configuration, SmokeTest } from '../../../doctor/check.ts'
import { SUSPECT_BELOW_MS } from '../../../doctor/units.ts'
import type { VariantRun } from '../results/variantRun.ts'
import { ASSIGNED } from '../trace/events.ts'
import { groupSetup, heartbeatRows, keepsMembers, measureGroup } from './setup.ts'

const UNTIL = 10_000
/** 1 a second. */
const MAX_HEARTBEATS = UNTIL / 1000

const healthyGroup: SmokeTest = {
  ...groupSetup('2 healthy consumers', UNTIL, [], { timePerRecord: SUSPECT_BELOW_MS }),
  adapt: () => ({ knobs: { sessionLimits: true } }),
  measure(trace, scenario) {
    const harm = describeHarm(measureGroup(trace, scenario))
    return { works: !harm, says: harm ?? 'The consumers keep their partitions, with at most 1 heartbeat per second.' }
  },
}

export const smokeTests = ({ component }: Configuration): readonly SmokeTest[] =>
  component === 'consumer' ? [healthyGroup] : []

function describeHarm(run: VariantRun): string | undefined {
  const time = formatDuration(UNTIL)
  if (rowsOfKind(run.trace, ASSIGNED).length === 0) return `No consumer gets a partition within ${time}.`
  if (!keepsMembers(run)) return `At ${SUSPECT_BELOW_MS} ms per record, the consumers lose their partitions.`
  const { length } = heartbeatRows(run.trace, 0)
  return length > MAX_HEARTBEATS ? `A consumer sends ${formatCount(length, 'heartbeat')} in ${time}.` : undefined
}
