import type { View } from '../../../base/scenario/declared/view.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { isStepBased } from '../text/instantText.ts'

export type ShownTab = Exclude<View['tab'], 'review' | undefined> | 'timeline'

/** A lab that counts steps has no Messages view, and shows its timeline instead. A review is no picture of a run. */
export const shownTab = (scenario: Scenario, tab: View['tab']): ShownTab =>
  tab === undefined || tab === 'review' || (tab === 'messages' && isStepBased(scenario)) ? 'timeline' : tab
