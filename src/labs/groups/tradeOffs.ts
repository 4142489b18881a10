import type { TradeOff } from '../../analysis/sweep/sides/tradeOff.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { consumerTradeOffs } from '../shared/group/tradeOffs.ts'

export const tradeOffs = (system: Scenario): TradeOff[] =>
  consumerTradeOffs(system, { cut: 'cut link', removals: 'removals' }, ['start', 'rolling restart'])
