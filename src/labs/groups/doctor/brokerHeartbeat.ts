// Compares a KRaft broker's heartbeat interval with its session timeout. No lab has broker heartbeats. An idle consumer
// without commits has the same 2 timers, so it stands for the broker, and its removal for the fencing. Times are in ms.

import { formatDuration } from '../../../core/text/duration.ts'
import type { Check, Configuration, Outcome, Runner, Setup } from '../../../doctor/check.ts'
import { mayHaveRole, usesZooKeeper } from '../../../doctor/cluster.ts'
import { evidenceOf, settingIn } from '../../../doctor/sentences.ts'
import { changeTo, type FixResult, runTrial } from '../../../doctor/trial.ts'
import { definitionOf } from '../../../kafka/verdicts/definitions.ts'
import { numberIn } from '../../../kafka/verdicts/verdict.ts'
import type { Fault } from '../../../scenario/faults.ts'
import type { VariantRun } from '../results/variantRun.ts'
import { settingKeys as keys } from '../scenario/settingKeys.ts'
import {
  BEFORE_SENDING,
  faultAt,
  groupSetup,
  heartbeatTime,
  idleTopic,
  keepsMembers,
  membershipTrial,
  NOT_SIMULATED,
  roundedDown,
} from './setup.ts'

const INTERVAL = 'broker.heartbeat.interval.ms'
const TIMEOUT = 'broker.session.timeout.ms'

export const brokerHeartbeatCheck: Check = {
  id: 'M19',
  title: 'Broker heartbeats and fencing',
  rule: 'The active controller fences a broker that sends no heartbeat within the controller’s broker.session.timeout.ms. The session should cover 2 heartbeat intervals. Since 4.2, Kafka logs an error otherwise.',
  source: 'BrokerHeartbeatManager.hasValidSession; BrokerLifecycleManager',
  components: ['broker'],
  async examine(config, run) {
    if (usesZooKeeper(config) || !definitionOf('broker', config.kafka, INTERVAL)) return undefined
    const [interval, session] = [numberIn(config, INTERVAL), numberIn(config, TIMEOUT)]
    const wording = (relation: string, effect: string): Pick<Outcome, 'keys' | 'sentence'> => ({
      keys: [INTERVAL, TIMEOUT],
      sentence: [settingIn(config, INTERVAL), ` is ${relation} `, settingIn(config, TIMEOUT), `. ${effect}`],
    })
    if (2 * interval <= session)
      return {
        severity: 'fine',
        ...wording(
          'at most half of',
          `The session outlasts a pause shorter than ${formatDuration(session - interval)}.`,
        ),
      }

    const alwaysExpires = interval >= session
    const pause = alwaysExpires ? interval - session + 10 : roundedDown(0.6 * session)
    const result = await tryEquivalent(config, run, pause, alwaysExpires)
    // With separate roles, one of the 2 values in force is in another file.
    const hasBothRoles = mayHaveRole(config, 'broker') && mayHaveRole(config, 'controller')
    const effect = [
      alwaysExpires
        ? 'A healthy broker can be fenced between any 2 heartbeats'
        : `A broker that pauses for ${formatDuration(pause)} can be fenced`,
      hasBothRoles ? '.' : ', if brokers and controllers have the same values.',
      result ? ' No lab has broker heartbeats, so a consumer with these timers stands for the broker in the run.' : '',
      result && alwaysExpires ? ' A consumer rejects such an interval, so a pause makes up the difference.' : '',
    ]
    return {
      severity: alwaysExpires && hasBothRoles ? 'broken' : 'risky',
      ...wording(alwaysExpires ? 'not less than' : 'more than half of', effect.join('')),
      ...evidenceOf(result, NOT_SIMULATED, () => 'The session does not expire in the equivalent run.'),
    }
  },
}

/** Undefined unless the run shows the expiry. */
async function tryEquivalent(
  config: Configuration,
  run: Runner,
  pause: number,
  alwaysExpires: boolean,
): Promise<FixResult<VariantRun> | undefined> {
  const [interval, session] = [numberIn(config, INTERVAL), numberIn(config, TIMEOUT)]
  const setup = (...faults: Fault[]): Setup => ({
    ...groupSetup(
      'Equivalent run: consumer 2 stands for a broker, and its removal for fencing',
      4 * interval + session,
      faults,
      idleTopic,
    ),
    settings: (each) => ({
      [keys.sessionTimeout]: String(numberIn(each, TIMEOUT)),
      [keys.heartbeatInterval]: String(Math.min(numberIn(each, INTERVAL), numberIn(each, TIMEOUT) - 5)),
      [keys.autoCommit]: 'false',
    }),
  })
  const at = (await heartbeatTime(config, run, setup(), 1)) - BEFORE_SENDING
  const change =
    INTERVAL in config.given ? changeTo(INTERVAL, roundedDown(session / 3)) : changeTo(TIMEOUT, 3 * interval)
  const result = await runTrial(config, run, {
    ...membershipTrial(setup(faultAt('pause', at, pause)), [[change]]),
    adapt: (each) => (alwaysExpires && each !== config ? { world: { faults: [[0, false]] } } : {}),
  })
  return result && !keepsMembers(result.before) ? result : undefined
}
