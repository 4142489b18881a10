// Runs quorum worlds and presets, and reads their explanations.

import { textOfLink } from '../../../src/analysis/results/result.ts'
import { runToEnd } from '../../../src/base/core/engine/simulation.ts'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import { type EventIndex, kindOf, subjectOf, type Trace, timeOf } from '../../../src/base/core/trace/trace.ts'
import { presetOfLink } from '../../../src/base/scenario/findPreset.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { quorumCauses } from '../../../src/labs/quorum/events/causes.ts'
import { describeNecessity } from '../../../src/labs/quorum/events/circumstances.ts'
import { joinSentences } from '../../../src/labs/quorum/events/eventLink.ts'
import { quorumWorldOf } from '../../../src/labs/quorum/results/variantWorlds.ts'
import type { QuorumWorld } from '../../../src/simulation/quorum/input/world.ts'
import { simulateQuorum } from '../../../src/simulation/quorum/quorum.ts'
import { ROLE } from '../../../src/simulation/quorum/trace/events.ts'
import { run, runInputsOf } from '../run.ts'

/** A scenario and the traces of its variants. */
export type PresetRun = { readonly id: string; readonly scenario: Scenario; readonly traces: readonly Trace[] }

export type VariantRun = { readonly trace: Trace; readonly world: QuorumWorld }

/** Runs a preset's scenario after applying `edit`. */
export function runPreset(link: string, edit: (scenario: Scenario) => Scenario = (scenario) => scenario): PresetRun {
  const preset = presetOfLink(link, 1)
  if (!preset) throw new Error(`no preset ${link}`)
  const scenario = edit(preset.scenario)
  return { id: preset.id, scenario, traces: runInputsOf(scenario).map((input) => run(input).trace) }
}

/** The run of one variant, by its letter. */
export function variantRun({ scenario, traces }: PresetRun, letter: 'A' | 'B' | 'C' | 'D'): VariantRun {
  const index = 'ABCD'.indexOf(letter)
  const [trace, world] = [traces[index], quorumWorldOf(scenario, index)]
  if (!trace || !world) throw new Error(`no variant ${letter}`)
  return { trace, world }
}

/** A node's last role change event at an instant. */
export function roleChangeEvent({ trace }: VariantRun, name: string, at: number): EventIndex {
  let found = -1
  for (let event = 0; event < trace.eventCount; event++)
    if (
      kindOf(trace, event) === ROLE &&
      timeOf(trace, event) === at &&
      trace.subjects[subjectOf(trace, event)]?.name === name
    )
      found = event
  if (found < 0) throw new Error(`${name} changed nothing at ${at}`)
  return found
}

/** An event and its causes, as text with details. The event also says whether its election was necessary. */
export const causeTexts = ({ trace, world }: VariantRun, event: EventIndex): string[] =>
  quorumCauses(trace, event, world).map((link, i) => {
    const { at, details = [] } = link
    const text = toPlainText(
      joinSentences([textOfLink(link), details, i === 0 ? describeNecessity(trace, event, world) : []]),
    )
    return i === 0 ? text : `${at} ${text}`
  })

/** Runs a quorum to the end with the given random source. */
export const runQuorum = (...of: Parameters<typeof simulateQuorum>) => runToEnd(simulateQuorum(...of))
