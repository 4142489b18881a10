// Runs any lab's simulation synchronously in the test's thread.

import { runScenario } from '../../src/analysis/results/runScenario.ts'
import { runToEnd } from '../../src/base/core/engine/simulation.ts'
import { memoize } from '../../src/base/core/memoize.ts'
import { declarationOf, fieldAt, kindOf, subjectOf, type Trace, timeOf } from '../../src/base/core/trace/trace.ts'
import { words } from '../../src/base/core/trace/words.ts'
import { presetOf, presetOfLink, withSourcePreset } from '../../src/base/scenario/findPreset.ts'
import { inputOf } from '../../src/base/scenario/inputs/inputs.ts'
import { partOf } from '../../src/base/scenario/labs.ts'
import type { Scenario } from '../../src/base/scenario/scenario.ts'
import { engine as client } from '../../src/labs/client/requests/engine.ts'
import { engine as failover } from '../../src/labs/failover/engine.ts'
import { engine as groups } from '../../src/labs/groups/engine.ts'
import { engine as quorum } from '../../src/labs/quorum/engine.ts'
import { engine as replication } from '../../src/labs/replication/engine.ts'
import { labs } from './labs.ts'
import { variantsOf } from './pictures.ts'

const engines = { quorum, partition: replication, consumers: groups, assignments: failover }

/** Tells the lab by a key that only its run input has. */
export const engineFor = (input: object) => Object.entries(engines).find(([key]) => key in input)?.[1] ?? client

export const modelOf = ({ lab }: { readonly lab: string }) => partOf(lab, 'model')

export const runInputOf = (scenario: Scenario, variant: number, eventLimit?: number) =>
  modelOf(scenario).compile(scenario, variant, eventLimit)

export const runInputsOf = (scenario: Scenario, eventLimit?: number) =>
  scenario.variants.map((_, i) => runInputOf(scenario, i, eventLimit))

export const beginRun = (input: object) => engineFor(input).begin(input, (input.world ?? input.quorum ?? input).until)

/** Runs a run input to the end. */
export const run = (input: object) => runToEnd(beginRun(input))

/** The traces of a scenario's variants. */
export const tracesOf = (scenario: Scenario): Trace[] => scenario.variants.map((_, i) => traceOf(scenario, i))

/** The run of one variant. */
export const traceOf = (scenario: Scenario, variant = 0): Trace =>
  presetScenarios.has(scenario) ? runOf(scenario).traces[variant] : run(runInputOf(scenario, variant)).trace

/** The schedules of revision 1 of these presets lose no record on a real broker, so tests use revision 2. */
const correctedPresets = ['kafka-1555-case-3-2', 'one-message-behind', 'kafka-1555-two-failures']

/** A preset as a convenient scenario. Its revision is fixed, so that a new one changes no expected number. */
export function presetScenario(id: string, revision = correctedPresets.includes(id) ? 2 : 1): Scenario {
  const preset = presetOfLink(presetOf(id)?.link ?? '', revision)
  if (!preset) throw new Error(`no revision ${revision} of a preset ${id}`)
  return preset.scenario
}

/** The scenario that the page opens for a preset. */
export const latestScenario = (id: string): Scenario => presetScenario(id, presetOf(id)?.revision)

/** The events of these kinds as text, such as `10050 CLOSE broker 1`. `fields` is the number of fields to include. */
export function eventTexts(trace: Trace, kinds: readonly number[], fields = 0): string[] {
  const events = Array.from({ length: trace.eventCount }, (_, event) => event).filter((event) =>
    kinds.includes(kindOf(trace, event)),
  )
  return events.map((event) => {
    const declared = declarationOf(trace, event).fields.slice(0, fields)
    const values = declared.map(([, type], n) =>
      type === 'word' ? words[fieldAt(trace, event, n)] : fieldAt(trace, event, n),
    )
    return [
      timeOf(trace, event),
      declarationOf(trace, event).name,
      trace.subjects[subjectOf(trace, event)]?.name,
      ...values,
    ].join(' ')
  })
}

const presetScenarios = new Set(labs.flatMap(({ presets }) => presets.map(({ scenario }) => scenario)))
const runOfPreset = memoize((scenario: Scenario) => runScenario(scenario, { extend: false }))

/** Runs a scenario to its own end only, with a limit on its events if one is given. Tests share the run of a preset. */
export const runOf = (scenario: Scenario, eventLimit?: number) =>
  eventLimit === undefined && presetScenarios.has(scenario)
    ? runOfPreset(scenario)
    : runScenario(scenario, { eventLimit, extend: false })

/** A preset with these inputs set in all variants, as the page edits it. */
export const editedPreset = (id, values) =>
  Object.entries(values).reduce(
    (scenario, [key, value]) =>
      withSourcePreset(scenario, inputOf(scenario, key).set(scenario, [...scenario.variants.keys()], value)),
    latestScenario(id),
  )

/** A run with its lanes and the periods of its timers, as the page has it. */
export const withLanes = memoize((run) => ({ ...run, variants: variantsOf(run) }))
