// The 2 sides of the timeouts of a client that connects (KIP-601).

import { onAllNodes, type TradeOff, usualFaultsOf } from '../../analysis/sweep/sides/tradeOff.ts'
import { usesLibrdkafka } from '../../base/kafka/clients.ts'
import type { Scenario, World } from '../../base/scenario/scenario.ts'
import { deadlineTradeOff, LONGEST_CLIENT_DELAY } from '../shared/client/tradeOffs.ts'
import { setupWords } from '../shared/client/tradeOffWords.ts'

/** `measure` is the id of the wait that an offline server prolongs. */
function setupTradeOff(system: Scenario, measure: string): TradeOff {
  const [{ fault }] = usualFaultsOf(system)
  const slowLinks = (roundTrip: number): World['faults'] => {
    const slower = Math.ceil(roundTrip / 2) - system.world.latency
    return slower > 0 ? onAllNodes(system, 'slow link', 0).map((each) => ({ ...each, slower })) : []
  }
  return {
    timer: 'setup',
    failure: {
      measure,
      kinds: ['black hole', 'backlog full', 'stall', 'cut link', 'wrong address'],
      world: { inOrder: true, faults: [fault] },
    },
    delay: {
      length: 2000,
      kinds: ['slow link', 'stall', 'lose message'],
      worldFor: (length) => ({ faults: slowLinks(length) }),
      measure: 'setupTimeouts',
    },
    related: {
      timer: usesLibrdkafka(system.variants[0], 'producer') ? 'api-versions' : 'request',
      world: { inOrder: true, faults: [{ ...fault, kind: 'mute' }] },
    },
    hasChanceAtEnds: true,
    longestDelay: LONGEST_CLIENT_DELAY,
    exampleLimit: 30_000,
    words: setupWords,
  }
}

export function tradeOffs(system: Scenario): TradeOff[] {
  const { kind } = system.world.workload
  const maxBlock = deadlineTradeOff(system, { timer: 'max-block', wait: 'blocked', failures: 'blocked', at: 0 }, [])
  return [setupTradeOff(system, kind === 'leader' ? 'leader' : 'metadata'), ...(kind === 'send' ? [maxBlock] : [])]
}
