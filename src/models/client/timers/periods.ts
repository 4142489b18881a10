// The periods of a client's timers, read from its trace in one pass.

import { foldRoutine } from '../../../base/core/routinePeriods.ts'
import type { TimerPeriod } from '../../../base/core/timers.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import type { ClientInput } from '../compile/world.ts'
import { connectionsOf } from '../results/connectionHistory.ts'
import { POLL } from '../trace/events.ts'
import { CallPeriods } from './callPeriods.ts'
import { ConnectionPeriods } from './connectionPeriods.ts'
import { MetadataPeriods } from './metadataPeriods.ts'
import { explainEnds } from './periodEnds.ts'
import { intervalIds, JITTER, PeriodList } from './periodList.ts'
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
  let row = 0
  for (const { at, subject, kind, rule } of trace.chunks)
    for (let slot = 0; slot < kind.length; slot++, row++) {
      if (at[slot] >= polls.wakesAt) polls.onWake()
      if (kind[slot] === POLL) polls.onPoll(row, rule[slot])
      connections[subject[slot]]?.row(row, at[slot], kind[slot], rule[slot])
      producer.row(row, at[slot], kind[slot], rule[slot])
      calls.row(row, at[slot], kind[slot], rule[slot])
      metadata.row(row, at[slot], kind[slot], rule[slot])
    }
  const periods = list.finish()
  explainEnds(trace, periods)
  return periods
}

/** A client's periods with 1 entry for each routine stretch, as a lane group has them. */
export const foldClientPeriods = (periods: readonly TimerPeriod[]): TimerPeriod[] => foldRoutine(periods, intervalIds)
