// An example can have a series of things to try, such as "Set the setup timeout to 3 s". Below the story in the Why panel,
// this shows the outcome of the thing that was just tried, and a button for the next one.
//
// Each thing starts from the example's own values. So none is offered after other edits, which it would undo. It selects
// no event, because that would replace the story.

import { type MouseEvent, useMemo } from 'react'
import { runsAlike, scenarioToTry } from '../../analysis/learn/thingToTry.ts'
import { withValues } from '../../analysis/results/values.ts'
import { presetOf, sourcePresetOf } from '../../base/scenario/findPreset.ts'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { useLabPart } from '../controls/useLabPart.ts'
import { edit } from '../state/edits.ts'
import { useAppState } from '../state/state.ts'
import './thingsToTry.css'

export default function TryThis() {
  const run = useAppState((state) => state.run)
  const lab = useAppState((state) => state.draft.scenario.lab)
  const thingsByPreset = useLabPart(lab, 'thingsToTry')
  // The things to try belong to the latest revision of the preset.
  const sourcePreset = run && sourcePresetOf(run.scenario)
  const preset = sourcePreset && presetOf(sourcePreset.id)
  const things = useMemo(() => {
    if (!preset) return []
    const declaredThings = thingsByPreset?.[preset.id] ?? []
    return declaredThings.map((thing) => ({ ...thing, scenario: scenarioToTry(preset, thing) }))
  }, [preset, thingsByPreset])
  if (!run || !preset || things.length === 0) return null

  // Nothing stores what was tried. A thing counts as tried while the scenario has the same values as that thing's
  // scenario.
  const triedThing = things.find(({ scenario }) => runsAlike(run.scenario, scenario))
  const hasOtherEdits = !triedThing && !runsAlike(run.scenario, preset.scenario)
  if (hasOtherEdits) return null
  const nextThing = things.at(triedThing ? things.indexOf(triedThing) + 1 : 0)

  const tryNextThing = ({ currentTarget: button }: MouseEvent<HTMLButtonElement>): void => {
    if (!nextThing) return
    // The last thing removes this button, so the panel takes the focus.
    if (nextThing === things.at(-1)) button.closest<HTMLElement>('.why')?.focus({ preventScroll: true })
    edit(() => nextThing.scenario)
  }
  // The text of an outcome has slots for its numbers, which come from the run.
  const outcome = triedThing && withValues(triedThing.outcome, { run, moments: triedThing.moments })
  return (
    <div className="try-this">
      {outcome !== undefined && <p>{withNonBreakingSpaces(outcome)}</p>}
      {nextThing && (
        <button type="button" className="link" onClick={tryNextThing}>
          <b>Try this:</b> {withNonBreakingSpaces(nextThing.action)}
        </button>
      )}
    </div>
  )
}
