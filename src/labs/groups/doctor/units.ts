// Shows what a timeout that was meant in seconds does to a consumer group. Times are in ms.

import { formatDuration } from '../../../core/text/duration.ts'
import { formatCount } from '../../../core/text/grammar.ts'
import type { Check } from '../../../doctor/check.ts'
import { SUSPECT_BELOW_MS, showUnitMistake, unitCheck } from '../../../doctor/units.ts'
import type { VariantRun } from '../results/variantRun.ts'
import { settingKeys as keys } from '../scenario/settingKeys.ts'
import { ASSIGNED } from '../trace/events.ts'
import { groupSetup, heartbeatRows, keepsMembers, measureGroup, rowsOfKind, startsAt } from './setup.ts'

const UNTIL = 10_000
/** 1 a second. */
const MAX_HEARTBEATS = UNTIL / 1000

export const groupUnitCheck: Check = {
  ...unitCheck,
  components: ['consumer'],
  examine: (config, run) =>
    showUnitMistake(config, run, [keys.sessionTimeout, keys.heartbeatInterval, keys.maxPollInterval], {
      ...groupSetup('2 healthy consumers start', UNTIL, startsAt(1000, 1000), { timePerRecord: SUSPECT_BELOW_MS }),
      adapt: () => ({ knobs: { sessionLimits: true } }),
      measure: (trace, scenario) => ({ harm: describeHarm(measureGroup(trace, scenario)) }),
      isGood: ({ harm }) => harm === undefined,
      describe: ({ harm }) => harm ?? 'The consumers keep their partitions, with at most 1 heartbeat per second.',
    }),
}

function describeHarm(run: VariantRun): string | undefined {
  const time = formatDuration(UNTIL)
  if (rowsOfKind(run.trace, ASSIGNED).length === 0) return `No consumer gets a partition within ${time}.`
  if (!keepsMembers(run)) return `At ${SUSPECT_BELOW_MS} ms per record, the consumers lose their partitions.`
  const { length } = heartbeatRows(run.trace, 0)
  return length > MAX_HEARTBEATS ? `A consumer sends ${formatCount(length, 'heartbeat')} in ${time}.` : undefined
}
