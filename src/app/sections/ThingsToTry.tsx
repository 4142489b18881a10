import { useEffect, useMemo, useRef, useState } from 'react'
import { runsAlike, scenarioToTry, type ThingToTry } from '../../analysis/learn/thingToTry.ts'
import { eventOf, withValues } from '../../analysis/results/values.ts'
import { partOf } from '../../base/scenario/labs.ts'
import type { Preset } from '../../base/scenario/preset.ts'
import { navigateToScenario } from '../state/addressBar.ts'
import { edit } from '../state/edits.ts'
import { useAppState } from '../state/state.ts'
import { selectEvent } from '../state/view/view.ts'
import './thingsToTry.css'

/** `preset` is the latest revision. */
export function ThingsToTry({ preset }: { readonly preset: Preset }) {
  return (
    <div className="things-to-try">
      <h3>Things to try</h3>
      {partOf(preset.scenario.lab, 'thingsToTry')[preset.id].map((thing) => (
        <Thing key={thing.action} preset={preset} thing={thing} />
      ))}
    </div>
  )
}

/** The outcome follows from the scenario, so it also appears after a redo, or after the same edit in a form. */
function Thing({ preset, thing }: { readonly preset: Preset; readonly thing: ThingToTry }) {
  const { action, outcome, moments, at } = thing
  const scenario = useMemo(() => scenarioToTry(preset, thing), [preset, thing])
  const run = useAppState(({ run, draft }) =>
    run && runsAlike(run.scenario, scenario) && runsAlike(draft.scenario, scenario) ? run : undefined,
  )
  const button = useRef<HTMLButtonElement>(null)
  const [awaitsRun, setAwaitsRun] = useState(false)

  useEffect(() => {
    if (!awaitsRun || !run) return
    setAwaitsRun(false)
    if (at === undefined) return
    const { variant, event } = eventOf(at, { run, moments })
    selectEvent(variant, event)
  }, [awaitsRun, run, at, moments])

  function apply(): void {
    edit(() => scenario)
    setAwaitsRun(true)
  }

  function restore(): void {
    button.current?.focus()
    void navigateToScenario(preset.scenario)
  }

  return (
    <div>
      <button type="button" ref={button} onClick={apply}>
        {action}
      </button>
      <p role="status">{run && withValues(outcome, { run, moments })}</p>
      {run && (
        <button type="button" className="link" onClick={restore}>
          Restore the example
        </button>
      )}
    </div>
  )
}
