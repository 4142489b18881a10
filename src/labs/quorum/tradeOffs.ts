// The 2 sides of the fetch timeout (KIP-1236).

import { type TradeOff, temporaryFaults, usualFailure, usualFaultsOf } from '../../analysis/sweep/sides/tradeOff.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'

export function tradeOffs(system: Scenario): TradeOff[] {
  const [kill] = usualFaultsOf(system)
  return [
    {
      timer: 'fetch',
      failure: usualFailure(kill, ['stop', 'pause', 'cut link']),
      delay: {
        sentence: 'A healthy leader pauses for #, as in a garbage collection.',
        name: 'a pause of #',
        length: 500,
        kinds: ['pause', 'cut link', 'slow link', 'lose message'],
        worldFor: temporaryFaults([{ ...kill.fault, kind: 'pause' }]),
        measure: 'elections',
        harm: 'causes an election',
        noHarm: 'causes no election',
        sideEffect: { measure: 'repeats', harm: 'repeats BeginQuorumEpoch', noHarm: 'repeats no BeginQuorumEpoch' },
      },
    },
  ]
}
