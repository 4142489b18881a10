import { useMemo } from 'react'
import type { RichTextParts } from '../../core/text/richText.ts'
import { labOf } from '../../labs/lab.ts'
import { relatedPresets } from '../../scenario/findPreset.ts'
import type { Preset } from '../../scenario/preset.ts'
import type { Scenario } from '../../scenario/scenario.ts'
import { RichTextView } from '../controls/RichTextView.tsx'
import { useAppState } from '../state/state.ts'

/** A one-sentence answer to the preset's question, computed from the run. */
export default function ShortAnswer() {
  const preset = useAppState((state) => presetOf(state.draft.scenario)?.id)
  const [answer] = usePresetAnswer(preset)
  if (preset === undefined) return null
  return <p className="short-answer">{answer && <RichTextView richText={answer} />}</p>
}

/** The answer to a preset's question for the current run: the short answer first, then the explanation. */
export function usePresetAnswer(preset: string | undefined): readonly RichTextParts[] {
  const run = useAppState((state) => state.run)
  const headlines = useAppState(({ run, spread }) =>
    spread?.scenario === run?.scenario ? spread?.headlines : undefined,
  )
  return useMemo(() => {
    const traces = run?.answers.map(({ trace }) => trace)
    return run && traces && preset !== undefined
      ? labOf(run.scenario).results.answer(preset, run.scenario, traces, headlines)
      : []
  }, [preset, run, headlines])
}

/**
 * The preset that a scenario is based on. Matches by title, or else by world. The releases decide between presets with
 * the same world.
 */
export function presetOf(scenario: Scenario): Preset | undefined {
  const presets = relatedPresets(scenario)
  const titled = presets.find(({ title }) => title === scenario.title)
  if (titled) return titled
  const alike = presets.filter((preset) => sameWorld(preset.scenario, scenario))
  return alike.find((preset) => releasesOf(preset.scenario) === releasesOf(scenario)) ?? alike[0]
}

const releasesOf = ({ variants }: Scenario): string => variants.map(({ kafka }) => kafka).join()

/** A preset's question still applies after a setting changes, but not after the world changes. */
export const sameWorld = (a: Scenario, b: Scenario): boolean =>
  a.world === b.world || JSON.stringify(a.world) === JSON.stringify(b.world)

/**
 * Describes what differs from the preset: world, variants or settings. Ignores variant names. Undefined if nothing
 * differs.
 */
export function describePresetChanges(preset: Scenario, scenario: Scenario): string | undefined {
  const unnamed = ({ variants }: Scenario) => JSON.stringify(variants.map(({ name: _, ...variant }) => variant))
  const releases = releasesOf(preset) !== releasesOf(scenario)
  const variants = unnamed(preset) === unnamed(scenario) ? [] : [releases ? 'its variants' : 'its settings']
  const changed = [...(sameWorld(preset, scenario) ? [] : ['its world']), ...variants]
  return changed.length > 0 ? changed.join(' and ') : undefined
}
