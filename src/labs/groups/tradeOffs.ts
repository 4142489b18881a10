import { type TradeOff, usualFaultsOf } from '../../analysis/sweep/sides/tradeOff.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { consumerTradeOffs } from '../shared/group/tradeOffs.ts'

export const tradeOffs = (system: Scenario): TradeOff[] =>
  consumerTradeOffs(usualFaultsOf(system)[0].fault, { pause: 'pause', cut: 'cut link', removals: 'removals' }, [
    'start',
    'rolling restart',
  ])
