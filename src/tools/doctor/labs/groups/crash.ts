// Checks how long the partitions of a crashed consumer are unread. Times are in ms.

import { code } from '../../../../base/core/text/richText.ts'
import { formatUnread, unreadTimeOf } from '../../../../labs/groups/results/amounts.ts'
import type { VariantRun } from '../../../../labs/groups/results/variantRun.ts'
import { keyInForce, settingKeys as keys } from '../../../../simulation/group/input/settingKeys.ts'
import type { Check, Configuration, Setup } from '../../check.ts'
import { evidenceOf } from '../../sentences.ts'
import { runTrial } from '../../trial.ts'
import { exceededLimit } from './sessionLimits.ts'
import { FAULT_AT, faultAt, firstVariantRun, groupSetup, isClassic, NOT_SIMULATED, worldFor } from './setup.ts'

/** A session of 1 minute, with a heartbeat every third of it, is a common choice. */
const NOTABLE_ABOVE = 81_000

export function consumerCrashes(config: Configuration): Setup {
  const { sessionTimeout = 0, heartbeatInterval = 0 } = worldFor(config)?.config ?? {}
  return groupSetup('A consumer crashes', sessionTimeout + 2 * heartbeatInterval + 2 * FAULT_AT, [
    faultAt('crash', FAULT_AT),
  ])
}

const recoversSoon = (run: VariantRun): boolean => unreadTimeOf(run) <= NOTABLE_ABOVE

export const crashCheck: Check = {
  id: 'crash',
  title: 'Recovery from a consumer crash',
  problem: 'Nobody reads the partitions of a crashed consumer for a long time',
  rule: 'The coordinator removes a crashed consumer when its session expires. The other consumers learn of that from their next heartbeat.',
  source: 'GroupMetadataManager (GroupCoordinator before 4.0); KIP-735',
  components: ['consumer'],
  *examine(config) {
    if (exceededLimit(config)) return undefined
    const result = yield* runTrial(config, {
      ...consumerCrashes(config),
      measure: firstVariantRun,
      isGood: (measure, each) => recoversSoon(measure) && !exceededLimit(each),
      candidates: [],
      lowers: [keys.sessionTimeout],
    })
    // With poll timeouts, the partitions would be unread without the crash too.
    if (!result || result.before.pollTimeouts.length > 0) return undefined
    const { world } = result.before
    return {
      severity: recoversSoon(result.before) ? 'fine' : 'notable',
      problem: `Reads stop for ${formatUnread(result.before)} if a consumer crashes`,
      keys: [keys.sessionTimeout, keys.heartbeatInterval],
      sentence: [
        isClassic(config) ? 'With ' : 'With the broker’s ',
        code(`${keyInForce(keys.sessionTimeout, world)}=${world.config.sessionTimeout}`),
        `, nobody reads the partitions of a crashed consumer for ${formatUnread(result.before)}.`,
      ],
      ...evidenceOf(result, NOT_SIMULATED, (after) => `Reading then stops for ${formatUnread(after)}.`),
    }
  },
}
