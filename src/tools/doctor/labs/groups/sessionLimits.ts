// Checks that the broker accepts a consumer's session timeout.

import { formatDuration } from '../../../../base/core/text/duration.ts'
import { eventsOfKind } from '../../../../base/core/trace/trace.ts'
import { formatUnread } from '../../../../labs/groups/results/amounts.ts'
import { LEAST_SESSION_MS } from '../../../../labs/shared/group/remedies.ts'
import { exceededSessionLimit } from '../../../../labs/shared/group/scenario/compile.ts'
import { settingKeys as keys } from '../../../../simulation/group/input/settingKeys.ts'
import { ASSIGNED } from '../../../../simulation/group/trace/events.ts'
import type { Check, Configuration } from '../../check.ts'
import { brokerFor } from '../../cluster.ts'
import { evidenceOf, settingIn } from '../../sentences.ts'
import { runTrial } from '../../trial.ts'
import { numberInForce } from '../../valuesInForce.ts'
import { firstVariantRun, groupSetup, isClassic, NOT_SIMULATED, startsAt, withSessionTimeout } from './setup.ts'

const { minSessionTimeout: MIN, maxSessionTimeout: MAX } = keys

/** The broker's setting that rejects the session timeout, if any. */
export function exceededLimit(config: Configuration): string | undefined {
  if (!isClassic(config)) return undefined
  return exceededSessionLimit(
    (key) => numberInForce(brokerFor(config), key),
    numberInForce(config, keys.sessionTimeout),
  )
}

export const sessionLimitsCheck: Check = {
  id: 'M16',
  title: 'Session timeout and the broker’s limits',
  problem: 'A broker with default limits rejects this session timeout',
  rule: `The consumer does not know the broker’s limits. The coordinator rejects a JoinGroup request unless its session timeout is between ${MIN} and ${MAX}.`,
  source: 'GroupCoordinator (GroupCoordinatorService since 4.0)',
  components: ['consumer'],
  *examine(config) {
    if (!isClassic(config)) return undefined
    const broker = brokerFor(config)
    const isKnown = config.others.includes(broker)
    const whose = isKnown ? 'the broker’s' : 'the broker’s default'
    const setting = settingIn(config, keys.sessionTimeout)
    const limit = exceededLimit(config)
    if (limit === undefined) {
      const range = [MIN, MAX].map((key) => formatDuration(numberInForce(broker, key))).join(' and ')
      return {
        severity: 'fine',
        keys: [keys.sessionTimeout],
        sentence: [setting, ` is within ${whose} limits of ${range}.`],
      }
    }
    const nearest = numberInForce(broker, limit)
    const sessions = limit === MIN && nearest < LEAST_SESSION_MS ? [LEAST_SESSION_MS, nearest] : [nearest]
    const result = yield* runTrial(config, {
      ...groupSetup('The broker rejects the session timeout', 15_000, startsAt(1000, 1000)),
      adapt: () => ({ knobs: { sessionLimits: true } }),
      measure: firstVariantRun,
      isGood: ({ trace }) => eventsOfKind(trace, ASSIGNED).length > 0,
      candidates: sessions.map((each) => withSessionTimeout(config, each)),
    })
    return {
      severity: isKnown ? 'broken' : 'risky',
      problem: isKnown ? 'The broker rejects this session timeout' : undefined,
      keys: [keys.sessionTimeout],
      sentence: [
        setting,
        ` is ${limit === MIN ? 'below' : 'above'} ${whose} `,
        settingIn(broker, limit),
        `. The consumer never joins its group${config.librdkafka ? '' : ', and poll() throws an InvalidSessionTimeoutException'}.`,
      ],
      ...evidenceOf(
        result,
        NOT_SIMULATED,
        (after) => `The consumers get their partitions after ${formatUnread(after)}.`,
      ),
    }
  },
}
