// A run, with the names that statements use for its settings and brokers.

import { settingValue } from '../../../analysis/results/settingValue.ts'
import type { TextPiece } from '../../../base/core/text/richText.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { worldOf } from '../../../base/scenario/variantWorld.ts'
import { fullQueueKeyOf, settingCode } from '../../shared/client/explain/settingValue.ts'
import { brokerName } from '../trace/rows.ts'
import type { FailoverRun } from './failoverRun.ts'
import { runOf } from './variantRun.ts'

export type Described = FailoverRun & {
  setting(key: string): TextPiece
  /** The id of the limit that a full queue of librdkafka has reached. */
  readonly queueLimit: string
  /** The producer's retry.backoff.ms. */
  readonly retryBackoff: number
  /** A broker's name. It includes the broker's fault if the run has only that fault. */
  nameOf(broker: number): string
}

const faultAdjectives: { readonly [kind: string]: string | undefined } = {
  kill: 'killed',
  pause: 'frozen',
  'black hole': 'offline',
  isolate: 'isolated',
}

/** The scenario has 1 variant. */
export function describedOf(trace: Trace, scenario: Scenario): Described {
  const setting = (id: string): TextPiece => settingCode(scenario, 0, id)
  const [fault, other] = worldOf(scenario, 0).faults.filter(({ on }) => on)
  const nameOf = (broker: number): string => {
    const adjective = !other && fault?.node === broker && faultAdjectives[fault.kind]
    const name = brokerName(trace, broker)
    return adjective ? `the ${adjective} ${name}` : name
  }
  return {
    ...runOf(trace, scenario, 0),
    setting,
    nameOf,
    queueLimit: fullQueueKeyOf(scenario, 0),
    retryBackoff: Number(settingValue(scenario, 0, 'retry.backoff.ms')?.value),
  }
}
