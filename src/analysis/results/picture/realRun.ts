// Recordings of real clusters, as lanes below the simulated ones. The page loads this only for a lab that has some.

import { isEqual } from '../../../base/core/isEqual.ts'
import { Labels, TrackColumns } from '../../../base/core/lanes/columns.ts'
import type { Lane, LaneGroup, Tone } from '../../../base/core/lanes/lane.ts'
import type { Progress, Readings } from '../../../base/core/measure.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import { presetOf } from '../../../base/scenario/findPreset.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { worldOf } from '../../../base/scenario/variantWorld.ts'

/** What a real cluster did in the scenario of one variant of a preset. Times are in ms of the scenario. */
export type RealRun = {
  /** The index of the variant in the preset. */
  readonly variant: number
  /** The id of the recording in test/golden. */
  readonly recording: string
  /** What ran: `Kafka 4.4.0`. */
  readonly release: string
  /** The id of the measure that `spans` show, in ms, and its value in the real run. */
  readonly measure: string
  readonly value: number
  readonly spans: readonly (readonly [from: number, to: number, tone: Tone, label: string])[]
}

type Drawn = Omit<RealRun, 'variant' | 'recording'>

/** A run of `timeout-lab confirm`. HTML files store it. */
export type OwnRun = Drawn & { readonly setup: unknown }

/** By the id of the preset. */
export type RealRuns = { readonly [preset: string]: readonly RealRun[] }

/** A part of `Run`, which cannot be imported because its model imports the types above. */
type SimulatedRun = {
  readonly model: { readonly realRuns?: RealRuns }
  readonly ownRuns?: readonly OwnRun[] | undefined
  readonly scenario: Scenario
  readonly until: number
  readonly readings: readonly Readings[]
  readonly progress: readonly Progress[]
}

/** All that affects the run of a variant, except the seed and the length. */
export function realSetupOf(scenario: Scenario, variant: number): unknown {
  const { kafka, knobs = {}, config } = scenario.variants[variant]
  const { nodes, faults, ...world } = worldOf(scenario, variant)
  const unnamed = nodes.map(({ name: _, ...node }) => node)
  return { kafka, knobs, config, world, nodes: unnamed, faults: faults.filter(({ on }) => on) }
}

/** The recording of what a variant simulates. It is found by the setup, because edits can change a variant's index. */
function realRunOf({ model, scenario, ownRuns }: SimulatedRun, variant: number): Drawn | undefined {
  const setup = realSetupOf(scenario, variant)
  if (ownRuns) return ownRuns.find((own) => isEqual(own.setup, setup))
  return Object.entries(model.realRuns ?? {}).flatMap(([id, recorded]) => {
    const preset = presetOf(id)
    return recorded.filter((real) => preset && isEqual(realSetupOf(preset.scenario, real.variant), setup))
  })[0]
}

export const hasRealRun = (run: SimulatedRun): boolean =>
  run.scenario.variants.some((_, variant) => realRunOf(run, variant))

/**
 * Adds a lane to each variant that has a real run: below the result, or else below the last lane. If an
 * edit has removed the real run of `was`, its lane stays and says so.
 */
export const withRealRuns = (shown: readonly LaneGroup[], run: SimulatedRun, was?: SimulatedRun): LaneGroup[] =>
  shown.map((group, variant) => {
    const { lanes } = group
    if (lanes.length === 0) return group
    const current = realRunOf(run, variant)
    const real = current ?? (was?.readings.length === shown.length ? realRunOf(was, variant) : undefined)
    if (!real) return group
    const above = lanes.find(({ kind }) => kind === 'result') ?? lanes.at(-1)
    const lane = current
      ? laneOf(real, describeRealRun(real.value, simulatedValue(run, variant, real)), run.until)
      : laneOf({ ...real, spans: [] }, 'recorded only with the values before your edits', run.until)
    return { ...group, lanes: lanes.flatMap((each) => (each === above ? [each, lane] : each)) }
  })

/** Undefined if the run ends before the value is known. */
function simulatedValue(run: SimulatedRun, variant: number, { measure, spans }: Drawn): number | undefined {
  const reading = run.readings[variant][measure]
  const isLongEnough = 'settledAt' in run.progress[variant] || spans.every(([, to]) => to <= run.until)
  return isLongEnough && !reading?.atLeast ? reading?.value : undefined
}

function laneOf({ release, spans }: Drawn, note: string, until: number): Lane {
  const labels = new Labels()
  const track = new TrackColumns('span', labels)
  // Recordings and stored files mark the measured wait as failed, but no wait is red for its length.
  for (const [from, to, tone, label] of spans) track.push(from, to, tone === 'failed' ? 'pending' : tone, label, -1)
  return { id: 'real run', name: 'Real run', about: release, note, labels: labels.all, tracks: [track.finish(until)] }
}

/** From this value on, times are rounded to 0.1 s. */
const SECONDS_FROM_MS = 10_000

/** `real: 31.4 s, 0.4 s more than simulated`. Both values are in ms. */
export function describeRealRun(real: number, simulated: number | undefined): string {
  const format = (ms: number): string =>
    real >= SECONDS_FROM_MS && ms >= 100 ? `${formatNumber(ms / 1000, 1)} s` : `${formatNumber(ms)} ms`
  const value = `real: ${format(real)}`
  if (simulated === undefined) return value
  if (simulated === real) return `${value}, the same as simulated`
  return `${value}, ${format(Math.abs(real - simulated))} ${real > simulated ? 'more' : 'less'} than simulated`
}
