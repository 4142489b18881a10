// Connects the timeline's timer grips to the scenario. A gesture on a grip changes one setting in one variant.

import { variantName } from '../../../analysis/results/variantNames.ts'
import { memoize } from '../../../base/core/memoize.ts'
import { settingKeysIn } from '../../../base/kafka/settings/form.ts'
import { settingInput } from '../../../base/scenario/inputs/settings.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { GripActions, TimerSetting } from '../../../drawing/timeline/grips/actions.ts'
import { TimerGripLayer } from '../../../drawing/timeline/grips/layer.ts'
import type { TimelineHandle } from '../../../drawing/timeline/Timeline.tsx'
import { formatFieldDuration, valueAfterKey } from '../../controls/values.ts'
import { cancelGesture, endGesture } from '../../state/edits.ts'
import { appState } from '../../state/state.ts'
import { editOnTimeline } from './editOnTimeline.ts'
import { acceptedValue } from './timerValues.ts'

/** The grips ask for their settings in each frame. */
const inputsIn = memoize(
  (scenario: Scenario) => new Map(settingKeysIn(scenario).map((key) => [key, settingInput(scenario, key)])),
)

function timerSettingOf(variant: number, key: string): TimerSetting | undefined {
  const { run, draft, openings } = appState()
  const { scenario } = draft
  // Until its run arrives, the picture can be of another scenario.
  if (run?.openings !== openings || run.variants.length !== scenario.variants.length) return undefined
  const input = inputsIn(scenario).get(key)
  const [value, drawnValue] = [scenario, run.scenario].map((each) => input?.get(each, variant))
  if (!input?.range || typeof value !== 'number' || typeof drawnValue !== 'number' || drawnValue <= 0) return undefined
  return { name: `${key} timer, ${variantName(scenario, variant)}`, value, drawnValue, range: input.range }
}

export const gripActions: GripActions = {
  settingOf: timerSettingOf,
  set(variant, key, wanted, gesture) {
    const { scenario } = appState().draft
    const input = settingInput(scenario, key)
    const { value, refusal } = acceptedValue(scenario, variant, input, wanted)
    if (value !== input.get(scenario, variant)) editOnTimeline((before) => input.set(before, [variant], value), gesture)
    return refusal
  },
  valueAfterKey: (key, { value, range: [from, to] }) =>
    valueAfterKey(key, value, Math.min(from, value), Math.max(to, value)),
  format: formatFieldDuration,
  endGesture,
  cancelGesture,
}

/** Adds the grips to a timeline. Returns a function that removes them. */
export const attachTimerGrips = (timeline: TimelineHandle): (() => void) =>
  timeline.join((host) => new TimerGripLayer(host, gripActions))
