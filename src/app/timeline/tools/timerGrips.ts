// Connects the timeline's timer grips to the scenario. A gesture on a grip changes one setting in the variants that share it.

import { variantName } from '../../../analysis/results/headline/variantNames.ts'
import { memoize } from '../../../base/core/memoize.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { settingKeysIn } from '../../../base/kafka/settings/form.ts'
import type { Input } from '../../../base/scenario/inputs/input.ts'
import { inputOf } from '../../../base/scenario/inputs/inputs.ts'
import { settingInput } from '../../../base/scenario/inputs/settings.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { GripActions, TimerSetting } from '../../../drawing/timeline/grips/actions.ts'
import { TimerGripLayer } from '../../../drawing/timeline/grips/layer.ts'
import type { TimelineHandle } from '../../../drawing/timeline/Timeline.tsx'
import { formatFieldDuration, valueAfterKey } from '../../controls/values.ts'
import { capOf } from '../../scenario/inputs/cap.ts'
import { variantsSharing } from '../../scenario/inputs/shownInputs.ts'
import { cancelGesture, edit, endGesture } from '../../state/edits.ts'
import { appState } from '../../state/state.ts'
import { kernelLengthsOf } from './kernelTimers.ts'
import { acceptedValue } from './timerValues.ts'

/** The grips ask for their settings in each frame. */
const settingsIn = memoize(() => new Map<string, Omit<TimerSetting, 'drawnValue'> | undefined>())

const timerInput = (scenario: Scenario, key: string): Input | undefined =>
  settingKeysIn(scenario).includes(key) ? settingInput(scenario, key) : inputOf(scenario, key)

/** Undefined if a grip cannot change the setting. */
export function settingIn(
  scenario: Scenario,
  variant: number,
  key: string,
): Omit<TimerSetting, 'drawnValue'> | undefined {
  const [known, id] = [settingsIn(scenario), `${variant} ${key}`]
  if (!known.has(id)) known.set(id, readSetting(scenario, variant, key))
  return known.get(id)
}

/** A duration without a slider, such as the idle limit of a firewall, can have any valid value. */
const rangeOf = ({ range, bounds }: Input): Input['range'] =>
  range ?? (bounds?.unit === 'ms' ? [bounds.min, bounds.max] : undefined)

function readSetting(scenario: Scenario, variant: number, key: string): ReturnType<typeof settingIn> {
  const input = timerInput(scenario, key)
  const value = input?.get(scenario, variant)
  const lengths = kernelLengthsOf(scenario, variant, key)
  const range = lengths ? ([1, lengths.length - 1] as const) : input && rangeOf(input)
  if (!input || !range || typeof value !== 'number' || (lengths && value > range[1])) return undefined
  const cap = capOf(scenario, variantsSharing(input, variant), key)
  const ownKey = settingKeysIn(scenario).includes(key) ? key : (input.keyIn?.(scenario, variant) ?? key)
  const name = `${ownKey} timer, ${variantName(scenario, variant)}`
  return {
    name,
    key: ownKey,
    value,
    range,
    lengths,
    cap: cap && { says: `${cap.key} caps it at ${cap.value}.`, raise: cap.raise },
  }
}

function timerSettingOf(variant: number, key: string): TimerSetting | undefined {
  const { run, draft, openings } = appState()
  const { scenario } = draft
  // Until its run arrives, the picture can be of another scenario.
  if (run?.openings !== openings || run.variants.length !== scenario.variants.length) return undefined
  // A frame can come before React has passed on the lanes of a run with fewer variants.
  if (variant >= scenario.variants.length) return undefined
  const [setting, drawn] = [scenario, run.scenario].map((each) => settingIn(each, variant, key))
  return setting && drawn && drawn.value > 0 ? { ...setting, drawnValue: drawn.value } : undefined
}

export const gripActions: GripActions = {
  settingOf: timerSettingOf,
  set(variant, key, wanted, gesture) {
    const { scenario } = appState().draft
    const input = timerInput(scenario, key)
    if (!input) return undefined
    const variants = variantsSharing(input, variant, gesture)
    const { value, refusal } = acceptedValue(scenario, variants, input, wanted)
    if (value !== input.get(scenario, variant)) edit((before) => input.set(before, variants, value), gesture)
    return refusal
  },
  valueAfterKey(key, { value, lengths, range: [from, to] }) {
    const next = valueAfterKey(key, value, Math.min(from, value), Math.max(to, value))
    return lengths && next !== undefined && key.startsWith('Arrow') ? value + Math.sign(next - value) : next
  },
  format: ({ value, lengths }) => (lengths ? formatCount(value, 'retry', 'retries') : formatFieldDuration(value)),
  endGesture,
  cancelGesture,
}

/** Adds the grips to a timeline. Returns a function that removes them. */
export const attachTimerGrips = (timeline: TimelineHandle): (() => void) =>
  timeline.join((host) => new TimerGripLayer(host, gripActions))
