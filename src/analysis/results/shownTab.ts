import type { View } from '../../base/scenario/declared/view.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { isStepBased } from './instantText.ts'

export type ShownTab = NonNullable<View['tab']> | 'timeline'

/** A lab that counts steps has no Messages view, and shows its timeline instead. */
export const shownTab = (scenario: Scenario, tab: View['tab']): ShownTab =>
  tab === undefined || (tab === 'messages' && isStepBased(scenario)) ? 'timeline' : tab
