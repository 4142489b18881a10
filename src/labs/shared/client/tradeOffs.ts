// The sides of a client's timeouts that are the same in each lab. `world` has a workload that sends during the faults.

import { faultOfEntry, onAllNodes, type TradeOff, temporaryFaults } from '../../../analysis/sweep/sides/tradeOff.ts'
import type { TradeOffWords } from '../../../analysis/sweep/sides/tradeOffWords.ts'
import { usesLibrdkafka } from '../../../base/kafka/clients.ts'
import type { Scenario, World } from '../../../base/scenario/scenario.ts'
import { deliveryWords, maxBlockWords } from './tradeOffWords.ts'

/** The kinds of fault after which a client gets neither a response nor an error. */
export const SILENT_FAULTS = ['black hole', 'pause', 'mute', 'cut link', 'stall', 'backlog full', 'forget connections']

/** In ms. A client that cannot connect tries again every second. */
export const LONGEST_CLIENT_DELAY = 60 * 60_000

/** What a request timeout must outlast. `at` is in ms. */
export const brokerPause = (at: number, world: Partial<World> = {}): TradeOff['delay'] => ({
  length: 5000,
  kinds: ['pause', 'slow link'],
  worldFor: temporaryFaults([{ kind: 'pause', node: 0, at, on: true }], world),
  measure: 'requestTimeouts',
})

/** The connection setup timeout. `measure` is the id of the wait that an offline server prolongs. */
export function setupTradeOff(
  system: Scenario,
  measure: string,
  words: TradeOffWords,
  world: Partial<World> = {},
): TradeOff {
  const fault = faultOfEntry(system, 'first-offline')
  const slowLinks = (roundTrip: number): World['faults'] => {
    const slower = Math.ceil(roundTrip / 2) - system.world.latency
    return slower > 0 ? onAllNodes(system, 'slow link', 0).map((each) => ({ ...each, slower })) : []
  }
  return {
    timer: 'setup',
    failure: {
      measure,
      kinds: ['black hole', 'backlog full', 'stall', 'cut link', 'wrong address'],
      world: { ...world, inOrder: true, faults: [fault] },
    },
    delay: {
      length: 2000,
      kinds: ['slow link', 'stall', 'lose message'],
      worldFor: (length) => ({ ...world, faults: slowLinks(length) }),
      measure: 'setupTimeouts',
    },
    related: {
      timer: usesLibrdkafka(system.variants[0], 'producer') ? 'api-versions' : 'request',
      world: { ...world, inOrder: true, faults: [{ ...fault, kind: 'mute' }] },
    },
    longestDelay: LONGEST_CLIENT_DELAY,
    exampleLimit: 30_000,
    words,
  }
}

const deadlines = {
  delivery: { exampleLimit: 150_000, words: deliveryWords },
  'max-block': { exampleLimit: 90_000, words: maxBlockWords },
}

type OverallTimeout = {
  readonly timer: keyof typeof deadlines
  /** The ids of 2 measures: the time until the error, and the failed records. */
  readonly wait: string
  readonly failures: string
  /** The start of the outage in ms, and its kind of fault. */
  readonly at: number
  readonly outage?: string
}

/**
 * An overall limit, such as the delivery timeout. A longer one delays the error, and not the recovery. So the user's own
 * faults, if they are among `kinds`, are the delay that the records must outlast.
 */
export function deadlineTradeOff(
  system: Scenario,
  { timer, wait, failures, at, outage = 'refuse' }: OverallTimeout,
  kinds: readonly string[],
  world: Partial<World> = {},
): TradeOff {
  const faults = onAllNodes(system, outage, at)
  return {
    timer,
    failure: { measure: wait, kinds: [], world: { ...world, faults }, endsInError: true },
    delay: {
      length: 40_000,
      kinds,
      worldFor: temporaryFaults(faults, world),
      measure: failures,
      ...(timer === 'delivery' && { alsoLimitedBy: 'max-block' }),
    },
    longestDelay: LONGEST_CLIENT_DELAY,
    ...deadlines[timer],
  }
}
