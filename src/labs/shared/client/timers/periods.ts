// The periods of a client's timers, read from its trace in one pass.

import { foldRoutine } from '../../../../base/core/routinePeriods.ts'
import type { TimerPeriod } from '../../../../base/core/timers.ts'
import { hasKind, type Trace, wordAt } from '../../../../base/core/trace/trace.ts'
import type { ClientInput } from '../../../../simulation/client/input/world.ts'
import { POLL, SEND } from '../../../../simulation/client/trace/events.ts'
import { BATCH } from '../../../../simulation/client/trace/producerEvents.ts'
import { apiLabel } from '../events/messageType.ts'
import { connectionsOf } from '../results/connectionHistory.ts'
import { CallPeriods } from './callPeriods.ts'
import { ConnectionPeriods } from './connectionPeriods.ts'
import { MetadataPeriods } from './metadataPeriods.ts'
import { explainEnds } from './periodEnds.ts'
import { intervalIds, JITTER, type OpenPeriod, PeriodList } from './periodList.ts'
import { PollPeriods } from './pollPeriods.ts'
import { ProducerPeriods } from './producerPeriods.ts'

/**
 * Each period of the timers in timers.ts, in the order in which they are armed.
 * @param client the name of the client's node
 */
export function clientPeriods(trace: Trace, { world, jitter }: ClientInput, client = 'client'): TimerPeriod[] {
  const list = new PeriodList(trace, client, jitter ? JITTER : 0)
  const connections = connectionsOf(trace, world).map((each) => each && new ConnectionPeriods(list, world, each))
  const producer = new ProducerPeriods(list, world)
  const calls = new CallPeriods(list, world.apiCall)
  const metadata = new MetadataPeriods(list, world)
  const polls = new PollPeriods(list, () => connections.some((each) => each?.isBusy))
  let event = 0
  for (const { at, subject, kind, rule } of trace.chunks)
    for (let slot = 0; slot < kind.length; slot++, event++) {
      if (at[slot] >= polls.wakesAt) polls.onWake()
      if (kind[slot] === POLL) polls.onPoll(event, rule[slot])
      connections[subject[slot]]?.readEvent(event, at[slot], kind[slot], rule[slot])
      producer.readEvent(event, at[slot], kind[slot], rule[slot])
      calls.readEvent(event, at[slot], kind[slot], rule[slot])
      metadata.readEvent(event, at[slot], kind[slot], rule[slot])
    }
  const periods: OpenPeriod[] = list.finish()
  explainEnds(trace, periods)
  for (const period of periods)
    if (period.timer === 'request') period.purpose = purposeOf(trace, period)
    else if (period.timer === 'retry-backoff' && period.armedEvent >= 0 && hasKind(trace, period.armedEvent, BATCH))
      period.purpose = PURPOSES.PRODUCE
  return periods
}

const PURPOSES: { readonly [api: string]: string | undefined } = {
  PRODUCE: 'the record',
  METADATA: 'metadata',
  INIT_PRODUCER_ID: 'a producer ID',
  USER: 'the request',
}

function purposeOf(trace: Trace, { armedEvent, waitsFor }: OpenPeriod): string {
  if (armedEvent < 0 || !hasKind(trace, armedEvent, SEND)) return waitsFor
  const api = wordAt(trace, armedEvent, 'api')
  return PURPOSES[api] ?? apiLabel(api)
}

/** A client's periods with 1 entry for each routine stretch, as a lane group has them. */
export const foldClientPeriods = (periods: readonly TimerPeriod[]): TimerPeriod[] => foldRoutine(periods, intervalIds)
