// Says what a sweep assumed, what it tested, and what it did not, so that a reader knows how far its safe range holds.
//
// The assumptions describe the scenario, such as "Fault 1: n1 stops from 2 s." The tests are described by counting the runs:
// "These runs are not a proof." Each value of a sweep has checks, which run it with many seeds and start times of the
// faults. All values get a small sample of those cases, and only the important ones get the `full` test.

import { formatMillis } from '../../base/core/text/duration.ts'
import { formatCount, formatList } from '../../base/core/text/grammar.ts'
import { formatNumber } from '../../base/core/text/number.ts'
import { clientRoles, LIBRDKAFKA_NAME, usesLibrdkafka } from '../../base/kafka/clients.ts'
import { releaseName } from '../../base/kafka/releases.ts'
import { settingKeys } from '../../base/kafka/settings/form.ts'
import { settingIdOf } from '../../base/kafka/settings/librdkafkaKeys.ts'
import { describeFault } from '../../base/scenario/faultTexts.ts'
import { clientInputIds } from '../../base/scenario/inputs/clients.ts'
import { formatInputValue, type Input } from '../../base/scenario/inputs/input.ts'
import { changedInputsOf } from '../../base/scenario/inputs/inputs.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { changedSwitches, switchValue } from '../../base/scenario/switches.ts'
import { shortSwitchText } from '../../base/scenario/switchLabels.ts'
import { isFaultEnabledIn } from '../../base/scenario/variantWorld.ts'
import { differencesOf, type InputDifference, MISSING } from '../export/differences.ts'
import { librdkafkaClientOf, ownerOf } from '../results/applied.ts'
import type { CaseCheck } from '../trials/check.ts'
import type { SweepQuestion } from './question.ts'
import type { Sweep, VariantSweep } from './sweep.ts'

/** Returns sentences about the cluster, the faults by number, and each variant's release and changed values. */
export function assumptionsOf(sweep: Sweep): string[] {
  const { question, variants } = sweep
  const { model, scenario } = question
  // A reader would take "defaults" to be the same in all variants, so those that differ are spelled out.
  const comparesVariants = variants.length > 1 && !isVaried(question, 'kafka')
  const differences = comparesVariants ? differencesOf({ scenario, model }) : []
  return [
    ...model.describe(scenario),
    ...describeFaults(sweep),
    ...variants.map((variant) => describeVariant(question, variant, differences)),
  ]
}

/** Returns whether an input is an axis of the sweep, so that it has no single value. */
function isVaried({ axes }: SweepQuestion, inputId: string): boolean {
  return axes.some(({ input }) => settingIdOf(input.id) === settingIdOf(inputId))
}

/** Returns a sentence for each fault that a variant has, or that a requirement names. */
function describeFaults({ question: { scenario, requirements }, variants }: Sweep): string[] {
  const { world, lab } = scenario
  const sentences: string[] = []
  for (const [faultIndex, fault] of world.faults.entries()) {
    const affected = variants.filter(({ index }) => isFaultEnabledIn(scenario.variants[index], faultIndex, fault))
    const isInRequirement = requirements.some(({ faults }) => faults?.includes(faultIndex))
    if (affected.length === 0 && !isInRequirement) continue
    const affectsOnlySome = affected.length > 0 && affected.length < variants.length
    const scope = affectsOnlySome ? `, with ${formatList(affected.map(({ name }) => name))}` : ''
    sentences.push(`Fault ${faultIndex + 1}: ${describeFault(fault, world.nodes, lab)}${scope}.`)
  }
  return sentences
}

/** Returns a variant's name, release, clients, changed values and switches. It ends with `otherwise defaults`. */
function describeVariant(
  question: SweepQuestion,
  swept: VariantSweep,
  differences: readonly InputDifference[],
): string {
  const [variant] = swept.scenario.variants
  const items: string[] = []
  const release = releaseName(variant.kafka)
  if (!isVaried(question, 'kafka') && !swept.name.includes(release)) items.push(release)
  for (const role of clientRoles) {
    if (usesLibrdkafka(variant, role) && !isVaried(question, clientInputIds[role]))
      items.push(`${LIBRDKAFKA_NAME} ${role}`)
  }
  const changedValues = listChangedValues(question, swept)
  items.push(...changedValues)
  for (const name of changedSwitches(variant)) items.push(shortSwitchText(name, switchValue(variant, name)))

  const isStated = (key: string): boolean =>
    isVaried(question, key) || changedValues.some((text) => text.startsWith(`${key}=`))
  const differingDefaults = listUnstatedSettings(differences, swept.index, isStated)
  const defaults = changedValues.length > 0 ? 'otherwise defaults' : 'defaults'
  items.push(differingDefaults.length > 0 ? `${defaults} (${differingDefaults.join(', ')})` : defaults)
  return `${swept.name}: ${items.join(', ')}.`
}

/** Returns `key=value` for each value that a variant changes, unless it varies or the lab has already described it. */
function listChangedValues(question: SweepQuestion, swept: VariantSweep): string[] {
  const variantsOwnWorld = question.scenario.variants[swept.index].world ?? {}
  // The lab describes the world that all variants share, but not each optional value, such as the latency of a link.
  function needsMention({ id, whenEmpty }: Input): boolean {
    // An input with `whenEmpty` can be left empty. The length of the run (`until`) is one, but it is no assumption.
    const isOptional = whenEmpty !== undefined && id !== 'until'
    return settingKeys.includes(id) || isOptional || id in variantsOwnWorld
  }
  const inputs = changedInputsOf(swept.scenario).filter((input) => !isVaried(question, input.id) && needsMention(input))
  return inputs.map((input) => formatKeyAndValue(input, swept.scenario))
}

/** Returns `key=value` as the variant's client spells both. `scenario` has only that variant. */
function formatKeyAndValue(input: Input, scenario: Scenario): string {
  const isOfLibrdkafka = librdkafkaClientOf(scenario, ownerOf(scenario, input.id)) !== undefined
  const librdkafkaKey = isOfLibrdkafka ? input.keyIn?.(scenario, 0) : undefined
  const value = input.get(scenario, 0) ?? ''
  const writtenValue = input.writtenIn?.(scenario, 0, value) ?? value
  // `writtenIn` converts a value if the client has another unit, such as kilobytes. That number is shown without our unit.
  const valueText = writtenValue === value ? formatInputValue(input, value) : writtenValue
  return `${librdkafkaKey || input.id}=${valueText}`
}

/** Returns `key=value` for each of a variant's settings among `differences` that the sentence does not state yet. */
function listUnstatedSettings(
  differences: readonly InputDifference[],
  variant: number,
  isStated: (key: string) => boolean,
): string[] {
  // `differences` has the inputs in which the variants differ. `isKey` marks a setting, and `MISSING` a variant that lacks
  // it.
  const settings = differences.filter(({ isKey, values }) => isKey && values[variant] !== MISSING)
  // A setting that was renamed has both keys in its label.
  const unstated = settings.filter(({ label }) => !label.split(' / ').some(isStated))
  return unstated.map(({ label, values }) => `${label}=${values[variant]}`)
}

/** Returns sentences about what was run, and what that does not show. */
export function describeTests(sweep: Sweep): string[] {
  const { question, variants, checks } = sweep
  if (checks.length === 0) return ['Nothing was run.']
  const valueCounts = variants.filter(({ hasInput }) => hasInput).map(({ values }) => values.length)
  const hasAxis = valueCounts.length > 0
  const runs = formatCount(runsOf(sweep), 'run')
  const sentences = [
    hasAxis ? `The sweep tested ${formatBetween(valueCounts)} values in ${runs}.` : `The test took ${runs}.`,
  ]
  if (labOf(question.scenario).steps) {
    sentences.push(
      'The steps have no random choices, so one run is enough. Other steps were not tested. To search all orders of steps, use "timeout-lab check".',
    )
    return sentences
  }

  const fullTestCases = listCasesOfFullTests(checks)
  const hasFullTestCases = fullTestCases.length > 0
  if (hasFullTestCases) {
    if (hasAxis)
      sentences.push(
        'The values at the ends of a safe range got the full test, which has many runs. So did your own value, unless it always fails.',
      )
    sentences.push(`The full test uses ${fullTestCases.join(', and ')}.`)
  }
  sentences.push(...describeVariationOfCases(checks))
  if (hasAxis)
    sentences.push(
      hasFullTestCases
        ? 'Most other values got only a few runs.'
        : 'Each value was run a few times, with different random timing and with the faults at different moments.',
    )
  sentences.push(...describeUnfinishedWork(sweep))
  sentences.push(
    'These runs are not a proof. A value that passed them can still fail with other random timing, or when a fault starts at another moment.',
  )
  if (hasAxis) sentences.push('A value between two tested values can fail too.')
  return sentences
}

export const runsOf = ({ checks }: Sweep): number => checks.reduce((sum, { runs }) => sum + runs, 0)

/**
 * Returns what the full tests were run with, such as `100 random seeds`. The faults
 * start at many times within one period of the lab's timers. That period is 1 ms if no fault can move.
 */
function listCasesOfFullTests(checks: readonly CaseCheck[]): string[] {
  const seedCounts: number[] = []
  const stepsMs: number[] = []
  const periodsMs: number[] = []
  const driftingPeriodsMs: number[] = []
  // `full.step` is the time between two starts of the faults. Timers with different periods drift against each other, and
  // the faults then start at events, and not at even steps.
  for (const { full, cases } of checks) {
    if (!full) continue
    seedCounts.push(full.seeds)
    if (cases.isDrifting) {
      driftingPeriodsMs.push(cases.period)
    } else if (cases.period > 1) {
      periodsMs.push(cases.period)
      stepsMs.push(full.step)
    }
  }

  const phrases: string[] = []
  const largestStepMs = Math.max(...stepsMs)
  if (seedCounts.some((seeds) => seeds > 1))
    phrases.push(`${formatBetween(seedCounts)} random seeds (each gives different random timing)`)
  if (largestStepMs === 1)
    phrases.push(`faults that start at each millisecond of a window of ${formatBetween(periodsMs)} ms`)
  if (driftingPeriodsMs.length > 0) {
    const events = checks.some(({ skipsEvents }) => skipsEvents) ? 'many of the events' : 'each event'
    phrases.push(
      `faults that start at ${events} in a window of ${formatBetween(driftingPeriodsMs)} ms, because the timers drift apart`,
    )
  }
  if (largestStepMs > 1)
    phrases.push(
      `faults that start in steps of up to ${formatMillis(largestStepMs)} across a window of ${formatBetween(periodsMs)} ms, with smaller steps around the worst run`,
    )
  return phrases
}

/** Returns sentences about what else differs between the cases, apart from their seeds and start times. */
function describeVariationOfCases(checks: readonly CaseCheck[]): string[] {
  const sentences: string[] = []
  // `lateDelay` is above 0 if the first fault starts during the startup of the cluster.
  if (checks.some(({ full, cases }) => full && cases.lateDelay > 0))
    sentences.push('The faults were also started later, long after the system has started.')
  if (checks.some(({ cases }) => cases.addsJitter))
    sentences.push('Except in the first run, jitter is on: timers vary at random, as in real Kafka.')
  // `hostTiming` is an input that depends on the real hosts, such as how far apart followers fetch.
  const { hasSeeds, hostTiming } = checks[0].cases
  if (hasSeeds && hostTiming)
    sentences.push(`In some runs, ${hostTiming.label} is up to ${formatMillis(Math.max(...hostTiming.values))}.`)
  const pastTexts = checks.map(({ cases }) => (cases.hasSeeds ? cases.pasts?.text : undefined))
  sentences.push(...new Set(pastTexts.filter((text) => text !== undefined)))
  // An arrangement is another state of the cluster, such as another leader.
  const arrangements = new Set(checks.flatMap(({ cases }) => cases.arrangements.map(({ label }) => label)))
  if (arrangements.size > 0) sentences.push(`The runs were also repeated ${formatList([...arrangements])}.`)
  if (checks.some(({ cases }) => cases.hasFixedFault))
    sentences.push('A fault that starts at 0 s keeps that start time in all runs.')
  return sentences
}

/** Returns sentences about where the sweep or its runs ended early. */
function describeUnfinishedWork({ variants, checks }: Sweep): string[] {
  const sentences: string[] = []
  // A sweep of two inputs has a map, with a cell for each pair of values.
  const cells = variants.flatMap(({ map }) => map?.cells.flat() ?? [])
  const testedCells = cells.filter((cell) => cell !== undefined)
  if (testedCells.length < cells.length)
    sentences.push(`The runs are large, so the map has only ${testedCells.length} of ${cells.length} cells.`)
  if (variants.some(({ isExact }) => !isExact))
    sentences.push('The search used up its budget of runs, so a safe range can be wider than shown.')
  const unsettledRuns = checks.reduce((sum, { openRuns }) => sum + openRuns, 0)
  if (unsettledRuns > 0)
    sentences.push(
      `${formatCount(unsettledRuns, 'run')} ended before the result was final, so later events are not counted.`,
    )
  return sentences
}

/** Returns the range of some numbers: `20 to 50`, or `580` if they are all the same. */
function formatBetween(numbers: readonly number[]): string {
  const least = Math.min(...numbers)
  const most = Math.max(...numbers)
  return least === most ? formatNumber(most) : `${formatNumber(least)} to ${formatNumber(most)}`
}
