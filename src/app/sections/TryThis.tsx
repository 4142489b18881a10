import { useMemo } from 'react'
import { runsAlike, scenarioToTry } from '../../analysis/learn/thingToTry.ts'
import { withValues } from '../../analysis/results/values.ts'
import { presetOf, sourcePresetOf } from '../../base/scenario/findPreset.ts'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { useLabPart } from '../controls/useLabPart.ts'
import { edit } from '../state/edits.ts'
import { useAppState } from '../state/state.ts'
import './thingsToTry.css'

/**
 * The example's next thing to try, after the outcome of the last one. Each starts from the example's own values, so
 * none is offered after other edits, which it would undo. It selects no event, because that would replace the story.
 */
export default function TryThis() {
  const run = useAppState((state) => state.run)
  const source = run && sourcePresetOf(run.scenario)
  // The things to try belong to the latest revision.
  const preset = source && presetOf(source.id)
  const ofLab = useLabPart(
    useAppState(({ draft }) => draft.scenario.lab),
    'thingsToTry',
  )
  const things = useMemo(
    () => (preset && ofLab?.[preset.id]?.map((thing) => ({ ...thing, scenario: scenarioToTry(preset, thing) }))) ?? [],
    [preset, ofLab],
  )
  if (!run || !preset || things.length === 0) return null
  const tried = things.find(({ scenario }) => runsAlike(run.scenario, scenario))
  if (!tried && !runsAlike(run.scenario, preset.scenario)) return null
  const next = things.at(tried ? things.indexOf(tried) + 1 : 0)
  return (
    <div className="try-this">
      {tried && <p>{withNonBreakingSpaces(withValues(tried.outcome, { run, moments: tried.moments }))}</p>}
      {next && (
        <button
          type="button"
          className="link"
          onClick={({ currentTarget }) => {
            // The last thing removes this button, so the panel takes the focus.
            if (next === things.at(-1)) currentTarget.closest<HTMLElement>('.why')?.focus({ preventScroll: true })
            edit(() => next.scenario)
          }}
        >
          <b>Try this:</b> {withNonBreakingSpaces(next.action)}
        </button>
      )}
    </div>
  )
}
