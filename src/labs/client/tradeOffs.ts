// The 2 sides of the timeouts of a client that connects (KIP-601).

import type { TradeOff } from '../../analysis/sweep/sides/tradeOff.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { deadlineTradeOff, setupTradeOff } from '../shared/client/tradeOffs.ts'
import { setupWords } from '../shared/client/tradeOffWords.ts'

export function tradeOffs(system: Scenario): TradeOff[] {
  const { kind } = system.world.workload
  const maxBlock = deadlineTradeOff(system, { timer: 'max-block', wait: 'blocked', failures: 'blocked', at: 0 }, [])
  return [
    setupTradeOff(system, kind === 'leader' ? 'leader' : 'metadata', setupWords),
    ...(kind === 'send' ? [maxBlock] : []),
  ]
}
