// Puts a tested cause into words: what decides, and one sentence. It decides nothing itself.

import { formatList, lowerFirst } from '../../base/core/text/grammar.ts'
import { formatDecimal } from '../../base/core/text/number.ts'
import { asSentence, countWords, joinWithAnd, type RichText, toPlainText } from '../../base/core/text/richText.ts'
import { fixesBetween } from '../../base/kafka/fixes.ts'
import { describeFaults, nameFault } from '../../base/scenario/faultTexts.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario, SwitchName } from '../../base/scenario/scenario.ts'
import { switchNamed } from '../../base/scenario/switches.ts'
import type { Decider, Explanation } from '../results/analysis.ts'
import { nameOf, type Statement } from '../results/analysis.ts'
import type { LabModel } from '../results/labModel.ts'
import { amountOf, isBad, isExactIn } from '../results/measures.ts'
import { faultsOf } from '../trials/faults.ts'
import { formatScope } from '../trials/requirement.ts'
import type { CauseFinding } from './cause.ts'
import { delaysFailure } from './cause.ts'
import type { Change } from './changes.ts'
import { idInForce, isLimit } from './changes.ts'
import { latestReleaseOf } from './releases.ts'
import { FULL_GAIN, LARGE_GAIN, SMALL_GAIN } from './search.ts'
import type { CauseSubject } from './subject.ts'

const MAX_WORDS = 25

export function explanationOf(model: LabModel, subject: CauseSubject, finding: CauseFinding): Explanation {
  const { scenario, trace, measure, base } = subject
  const { cause, main, limit, faults, behavior } = finding
  const changes = [...(limit?.changes ?? []), ...((cause.kind !== 'fault' && main?.changes) || [])]
  const statements = model.statements(trace, scenario, measure)
  const isUnbounded = base.readings[measure]?.atLeast && statements.some(({ about }) => about?.includes('unbounded'))
  const other = behavior
    ? nameBehavior(scenario, behavior)
    : cause.kind === 'fault'
      ? isUnbounded
        ? 'no timeout in this release'
        : nameFaults(scenario, faults)
      : cause.kind === 'none' && nameNoCause(subject, finding)
  const deciders = changes.map((change) => deciderOf(scenario, change))
  if (other) deciders.splice(behavior ? 0 : deciders.length, 0, { text: other })

  const ids = behavior
    ? [behavior]
    : changes.length > 0
      ? (limit?.changes ?? changes).map(({ id }) => (id.startsWith('fault.') ? 'faults' : id))
      : cause.kind === 'fault'
        ? ['faults']
        : []
  const own = statements.find(({ suspects, about = [] }) => {
    const topics = [...suspects.map((each) => idInForce(scenario, each)), ...about]
    return ids.length > 0 ? ids.every((id) => topics.includes(id)) : topics.length === 0
  })?.text
  const general =
    deciders.length > 0
      ? ['this is decided by ', ...joinWithAnd(deciders.map(nameOf))]
      : withoutCause(subject, statements)
  const ofFaults =
    changes.length === 0 && faults.length > 0
      ? [
          [describeFaults(scenario, faults), main ? ', and the result follows the length of the fault' : ''],
          [describeFaults(scenario, faults)],
          [formatList(faults.map((n) => nameFault(scenario.world.faults[n], scenario.world.nodes, scenario.lab)))],
        ]
      : []
  const unnamed = deciders.flatMap((each) =>
    each.key && !toPlainText(own ?? []).includes(each.key) ? [', with ', ...nameOf(each)] : [],
  )
  const start = subject.isLonger ? ['in a longer run, '] : []
  const fitting = [...(own ? [[...own, ...unnamed]] : []), ...ofFaults, general]
    .map((text) => [...start, ...text])
    .find((text) => countWords(text) <= MAX_WORDS)
  return {
    cause,
    deciders,
    sentence: asSentence(fitting ?? general),
    conclusion: isUnbounded ? undefined : conclusionOf(subject, finding),
  }
}

/** What to say if no input decides. A count that is above 0 is no problem by itself, but it still gets its reason. */
function withoutCause({ base, measure, scenario }: CauseSubject, statements: readonly Statement[]): RichText {
  const reading = base.readings[measure]
  const isAbsent = !reading || reading.value === 0 || reading.severity === 'none'
  if (isAbsent && !Object.values(base.readings).some(isBad)) return ['this run has no such problem']
  const amount = amountOf({ scenario, readings: [base.readings] }, measure, 0)
  return (!isAbsent && statements.at(0)?.text) || [`${reading?.subject} ${reading?.predicate.replace('#', amount)}`]
}

/** Undefined if there is nothing to explain. */
function nameNoCause(
  { scenario, base, measure, isLonger }: CauseSubject,
  { isComplete }: CauseFinding,
): string | undefined {
  if (!isBad(base.readings[measure])) return isLonger ? 'the end of the run' : undefined
  if (labOf(scenario).steps) return 'the schedule, not a setting'
  return isComplete ? 'no tested input' : 'no input that the budget allowed to test'
}

function deciderOf(scenario: Scenario, { id, input, kind }: Change): Decider {
  const value = input?.get(scenario, 0) ?? ''
  const label = input?.timeoutOf ? `timeout of ${input.timeoutOf}` : lowerFirst(input?.label ?? id)
  // These labels are no nouns for the value.
  const names: { readonly [id: string]: string } = {
    nodes: `number of ${label}`,
    recordEvery: 'time between records',
    rate: 'record rate',
  }
  const isTime = input?.bounds?.unit === 'ms'
  const text = isTime ? formatSetTime(scenario, Number(value)) : `${value}${input?.bounds?.unit === '/s' ? '/s' : ''}`
  if (!input?.keyIn) return { text: `the ${names[id] ?? label} (${text})` }
  return { key: id, value, text: isTime ? text : '', isKernel: kind === 'input' }
}

function nameBehavior(scenario: Scenario, name: SwitchName): string {
  const references = fixesBetween(name, scenario.variants[0].kafka, latestReleaseOf(scenario))
  return references.length > 0
    ? `this release lacks ${formatList(references)}`
    : `the behavior "${switchNamed(name).label}"`
}

/** `the fault (75 s)`. The faults are named if the result needs only some of them. */
function nameFaults(scenario: Scenario, faults: readonly number[]): string {
  const { at, until } = scenario.world.faults[faults[0]]
  const name =
    faults.length < faultsOf(scenario).length
      ? faults.length > 1
        ? formatScope(faults)
        : nameFault(scenario.world.faults[faults[0]], scenario.world.nodes, scenario.lab)
      : `the fault${faults.length > 1 ? 's' : ''}`
  return faults.length > 1 || until === undefined ? name : `${name} (${formatSetTime(scenario, until - at)})`
}

/** Without loss, in the unit of the lab's results. */
const formatSetTime = (scenario: Scenario, ms: number): string =>
  ms < 1000 || (isExactIn(scenario) && ms < 10_000) ? `${formatDecimal(ms)} ms` : `${ms / 1000} s`

/** What the runs show not to help. */
function conclusionOf(
  subject: CauseSubject,
  { cause, main, effects, faults, isComplete }: CauseFinding,
): string | undefined {
  const { scenario, isTime, isCutOff } = subject
  if (cause.kind === 'none') return undefined
  if (faults.length === 0) return faultsOf(scenario).length > 0 ? 'It is about the same without a fault.' : undefined
  const isHopeless =
    faults.every((index) => scenario.world.faults[index].until === undefined) &&
    effects.every(({ gain }) => gain < FULL_GAIN) &&
    effects.some((effect) => effect.changes[0].id === main?.changes[0].id && delaysFailure(subject, effect))
  if (isHopeless) return 'A longer timeout only delays the failure.'
  const pair = (main?.gain ?? 0) < 0 && effects.find(({ changes, gain }) => changes.length > 1 && gain >= LARGE_GAIN)
  if (pair) return `It takes a shorter ${pair.changes.map(({ id }) => id).join(' and a shorter ')} to change it much.`
  const helps = effects.some(({ changes: [{ input }], gain }) => input && isLimit(input) && gain >= SMALL_GAIN)
  const isSure = cause.kind === 'fault' && isComplete && !isCutOff && !helps
  return isSure ? `No timeout ${isTime ? 'shortens this wait' : 'lowers this count'}.` : undefined
}
