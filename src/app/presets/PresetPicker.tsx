import { formerPresetOf, relatedPresets } from '../../scenario/findPreset.ts'
import type { Scenario } from '../../scenario/scenario.ts'
import { Icon } from '../controls/Icon.tsx'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { openDialog } from '../state/panels.ts'
import { useAppState } from '../state/state.ts'

/** Shows the title of the scenario and opens the list of presets. */
export function PresetPicker() {
  const scenario = useAppState((state) => state.draft.scenario)
  return (
    <button
      type="button"
      className="picker"
      aria-haspopup="dialog"
      title="Choose a scenario"
      onClick={() => openDialog('presets')}
    >
      {withNonBreakingSpaces(scenario.title) || 'Untitled scenario'}
      {isEdited(scenario) && ' (edited)'}
      <Icon name="down" />
    </button>
  )
}

/** Whether a scenario has a preset's title but matches neither its current nor an earlier revision. */
export function isEdited(scenario: Scenario): boolean {
  const former = formerPresetOf(scenario)
  const original = relatedPresets(scenario).find(({ title }) => title === scenario.title)?.scenario
  if (original === undefined || original === scenario) return false
  return !same(original, scenario) && !(former && same(former.scenario, scenario))
}

const same = (a: Scenario, b: Scenario): boolean => JSON.stringify(a) === JSON.stringify(b)
