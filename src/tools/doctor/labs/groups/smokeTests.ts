// Whether healthy consumers get and keep their partitions. Times are in ms.

import { formatDuration } from '../../../../base/core/text/duration.ts'
import { formatCount } from '../../../../base/core/text/grammar.ts'
import { eventsOfKind } from '../../../../base/core/trace/trace.ts'
import type { VariantRun } from '../../../../labs/groups/results/variantRun.ts'
import { ASSIGNED } from '../../../../simulation/group/trace/events.ts'
import type { Configuration, SmokeResult, SmokeTest } from '../../check.ts'
import { SUSPECT_BELOW_MS } from '../../units.ts'
import { firstVariantRun, groupSetup, heartbeatEvents, keepsMembers } from './setup.ts'

const UNTIL = 10_000
const MAX_HEARTBEATS = UNTIL / SUSPECT_BELOW_MS

const healthyGroup: SmokeTest = {
  ...groupSetup('2 healthy consumers', UNTIL, [], { timePerRecord: SUSPECT_BELOW_MS }),
  adapt: () => ({ knobs: { sessionLimits: true } }),
  measure: (trace, scenario) => judge(firstVariantRun(trace, scenario)),
}

export const smokeTests = ({ component }: Configuration): readonly SmokeTest[] =>
  component === 'consumer' ? [healthyGroup] : []

function judge(run: VariantRun): SmokeResult {
  const time = formatDuration(UNTIL)
  if (eventsOfKind(run.trace, ASSIGNED).length === 0)
    return { works: false, statement: `No consumer gets a partition within ${time}.` }
  if (!keepsMembers(run))
    return { works: false, statement: `At ${SUSPECT_BELOW_MS} ms per record, the consumers lose their partitions.` }
  const { length } = heartbeatEvents(run.trace, 0)
  const heartbeats = length > 0 ? `, with ${formatCount(length, 'heartbeat')} in ${time}` : ''
  return { works: length <= MAX_HEARTBEATS, statement: `The consumers keep their partitions${heartbeats}.` }
}
