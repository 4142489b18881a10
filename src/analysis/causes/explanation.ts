// Puts a tested cause into words. It decides nothing itself.
//
// The first sentence is the lab's statement about the cause. Without one, it describes the faults or names the input.
// Anything more is a fixed sentence of its own, so no clause has to fit to another. For example: "Consumer 1 processes a
// batch for 20 s. The result depends on max.poll.records=500. A longer run shows this."

import { capitalize, formatCount, formatList, lowerFirst } from '../../base/core/text/grammar.ts'
import { formatDecimal } from '../../base/core/text/number.ts'
import { asSentence, joinRichText, joinWithAnd, type RichText, toPlainText } from '../../base/core/text/richText.ts'
import { DNS_TTL_KEY } from '../../base/kafka/dnsCache.ts'
import { fixesBetween } from '../../base/kafka/fixes.ts'
import { withoutPrefix } from '../../base/kafka/settings/consumerKeys.ts'
import { faultKindOf, faultSubject } from '../../base/scenario/faultFields.ts'
import { describeFaults, nameFault } from '../../base/scenario/faultTexts.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario, SwitchName } from '../../base/scenario/scenario.ts'
import { switchesOf, switchNamed } from '../../base/scenario/switches.ts'
import { type DecidingInput, type Explanation, nameOf, type Statement } from '../results/analysis.ts'
import { librdkafkaClientOf, ownerOf, realKeyOf } from '../results/applied.ts'
import { stateReading } from '../results/headline/readingWords.ts'
import type { LabModel } from '../results/labModel.ts'
import { amountOf, isBad, isExactIn } from '../results/measures.ts'
import { correctionOf, faultsOf } from '../trials/faults.ts'
import type { CauseFinding } from './cause.ts'
import { type Factor, idInForce } from './changes.ts'
import { latestReleaseOf } from './releases.ts'
import type { CauseSubject } from './subject.ts'

type Sentences = readonly RichText[]

export function explanationOf(model: LabModel, subject: CauseSubject, finding: CauseFinding): Explanation {
  const { scenario, trace, measure, base } = subject
  const { cause, main, faults, behavior, factors, limit } = finding
  const changes = behavior ? [] : factors
  const statements = model.statements(trace, scenario, measure)
  if (cause.kind === 'none' && !behavior) return withoutCause(subject, finding, statements)

  const isUnbounded = base.readings[measure]?.atLeast && statements.some(({ about }) => about?.includes('unbounded'))
  const decidingInputs = changes.map((change) => decidingInputOf(scenario, change))
  if (behavior) decidingInputs.unshift({ text: nameBehavior(scenario, behavior) })
  else if (cause.kind === 'fault')
    decidingInputs.push({ text: isUnbounded ? 'no timeout in this release' : nameFaults(scenario, faults) })

  const {
    text: own,
    namesFault,
    suspects,
  } = statementAbout(scenario, statements, behavior ? [behavior] : topicsOf(changes)) ?? {}
  const isOfFaults = !own && changes.length === 0 && faults.length > 0
  const isNamed = (key: string): boolean => toPlainText(own ?? []).includes(withoutPrefix(key))
  const withOwnName = (decider: DecidingInput): DecidingInput =>
    decider.key && librdkafkaClientOf(scenario, ownerOf(scenario, decider.key))
      ? { ...decider, key: realKeyOf(decider.key) }
      : decider
  const written = decidingInputs.map(withOwnName)
  const unnamed = written.filter(({ key }) => key && !isNamed(key))
  const deadline = limit && decidingInputOf(scenario, limit)
  const bound = deadline && withOwnName(deadline)
  // The timeout argument of a call has no key. A statement about it has it as its first suspect.
  const statesLimit = limit && (isNamed(bound?.key ?? limit.id) || (!bound?.key && suspects?.[0] === limit.id))
  const limits = bound && !statesLimit ? [asSentence(['the limit is ', ...nameOf(bound)])] : []
  const decided = asSentence(['this is decided by ', ...listOf(written)])
  const depends = unnamed.length > 0 ? [asSentence(['the result depends on ', ...listOf(unnamed)])] : []
  let causeSentences: Sentences = [decided]
  if (own) causeSentences = [asSentence(own), ...depends]
  else if (isOfFaults) causeSentences = describeFaultsAsCause(scenario, faults, main !== undefined)
  const sentence = joinSentences(subject, [...causeSentences, ...limits])
  const fault = isOfFaults || namesFault || faults.length === 0 ? undefined : faultSentence(scenario, faults)
  return {
    cause,
    decidingInputs,
    limit: deadline,
    fault,
    sentence,
    describedFaults: isOfFaults ? faults : [],
    conclusion: isUnbounded || !finding.rule ? undefined : conclusionOf(scenario, faults),
  }
}

const listOf = (decidingInputs: readonly DecidingInput[]): RichText => joinWithAnd(decidingInputs.map(nameOf))

/** Without a change of an input, the faults are the cause. */
const topicsOf = (changes: readonly Factor[]): string[] =>
  changes.length > 0 ? changes.map(({ id }) => (id.startsWith('fault.') ? 'faults' : id)) : ['faults']

/** The first that is about all these topics, or else about the first of them. */
function statementAbout(
  scenario: Scenario,
  statements: readonly Statement[],
  topics: readonly string[],
): Statement | undefined {
  const covers = ({ suspects, about = [] }: Statement, topic: string): boolean =>
    [...suspects.map((each) => idInForce(scenario, each)), ...about].includes(topic)
  return (
    statements.find((each) => topics.every((topic) => covers(each, topic))) ??
    statements.find((each) => covers(each, topics[0]))
  )
}

const faultSentence = (scenario: Scenario, faults: readonly number[]): string =>
  `${capitalize(describeFaults(scenario, faults))}.`

function describeFaultsAsCause(scenario: Scenario, faults: readonly number[], followsLength: boolean): Sentences {
  const whatFails = [faultSentence(scenario, faults)]
  if (!followsLength) return [whatFails]
  return [whatFails, [`The result depends on the length of the fault${faults.length > 1 ? 's' : ''}.`]]
}

/** Returns the sentences as one text, which says so if they are about a longer run than the one that is shown. */
function joinSentences({ isLonger }: CauseSubject, sentences: Sentences): RichText {
  const text = joinRichText(sentences, ' ')
  return isLonger ? [...text, ' A longer run shows this.'] : text
}

/** For a result that is no problem, or a problem that no tested change explains. */
function withoutCause(
  subject: CauseSubject,
  { cause, isComplete }: CauseFinding,
  statements: readonly Statement[],
): Explanation {
  const { scenario, base, measure } = subject
  const reading = base.readings[measure]
  const explained = (sentences: Sentences, faults: readonly number[] = []): Explanation => ({
    cause,
    decidingInputs: [],
    fault: faults.length > 0 ? faultSentence(scenario, faults) : undefined,
    sentence: joinSentences(subject, sentences),
    describedFaults: [],
    conclusion: undefined,
  })
  // A lab with a schedule has no faults that could be the cause.
  if (isBad(reading) && !labOf(scenario).steps)
    return explained([['No tested change explains this.'], ...(isComplete ? [] : [['Not all changes were tested.']])])
  // A count that is above 0 is no problem by itself, but it still gets its reason.
  const occurs = reading && reading.value > 0 && reading.severity !== 'none'
  const plain = statements.find(({ suspects, about = [] }) => suspects.length + about.length === 0)
  // A statement about a switch says what a release does, and only a comparison shows that this matters here.
  const switches: readonly string[] = switchesOf(scenario, scenario.variants[0].kafka)
  const own = plain ?? statements.find(({ suspects, about }) => occurs && (about || !switches.includes(suspects[0])))
  const faults = occurs && statements.at(0)?.about?.includes('faults') ? faultsOf(scenario) : []
  return {
    ...explained([asSentence(own?.text ?? describeResult(subject))], faults),
    isRestatement: !own && !reading?.value,
  }
}

function describeResult({ base: { readings }, measure, scenario }: CauseSubject): RichText {
  const reading = readings[measure]
  if (!reading) return ['this measure does not apply']
  if (reading.value > 0 && reading.severity === 'none') return ['this value is in the normal range']
  const amount = amountOf({ scenario, readings: [readings] }, measure, 0)
  return [stateReading(scenario, reading, amount)]
}

function decidingInputOf(scenario: Scenario, { id, input, kind }: Factor): DecidingInput {
  const value = input?.get(scenario, 0) ?? ''
  const label = input?.timeoutOf ? `timeout of ${input.timeoutOf}` : lowerFirst(input?.label ?? id)
  // These labels are no nouns for the value.
  const names: { readonly [id: string]: string } = {
    nodes: `number of ${label}`,
    recordEvery: 'time between records',
    rate: 'record rate',
    restartWaitsFor: 'readiness check of the rolling restart',
  }
  const isTime = input?.bounds?.unit === 'ms'
  const text = isTime ? formatSetTime(scenario, Number(value)) : `${value}${input?.bounds?.unit === '/s' ? '/s' : ''}`
  if (!input?.keyIn) return { text: `the ${names[id] ?? label} (${text})` }
  return {
    key: id,
    value: input.writtenIn?.(scenario, 0, value) ?? value,
    text: isTime ? text : '',
    isTime,
    isKernel: kind === 'input' && id !== DNS_TTL_KEY,
  }
}

function nameBehavior(scenario: Scenario, name: SwitchName): string {
  const references = fixesBetween(name, scenario.variants[0].kafka, latestReleaseOf(scenario))
  return references.length > 0
    ? `this release lacks ${formatList(references)}`
    : `the behavior "${switchNamed(name).label}"`
}

const MAX_NAMED_HOSTS = 3

/** `the pause of broker 2 (75 s)`, `the rolling restart`, `the stop of n1 and n2`, `the crash of broker 1, with 2 more faults`. */
function nameFaults(scenario: Scenario, indexes: readonly number[]): string {
  const { world, lab } = scenario
  const faults = indexes.map((index) => world.faults[index])
  const [first] = faults
  const { noun, wording } = faultKindOf(scenario, first.kind)
  const hasHost = !wording?.target || wording.numberedBy !== undefined
  const named = noun && hasHost ? faults.filter(({ kind }) => kind === first.kind).slice(0, MAX_NAMED_HOSTS) : [first]
  const hosts = formatList([...new Set(named.map((fault) => faultSubject(fault, world.nodes, lab)))])
  const name = noun ? `the ${noun}${hasHost ? ` of ${hosts}` : ''}` : nameFault(first, world.nodes, lab)
  if (named.length < faults.length) return `${name}, with ${formatCount(faults.length - named.length, 'more fault')}`
  return faults.length > 1 || first.until === undefined
    ? name
    : `${name} (${formatSetTime(scenario, first.until - first.at)})`
}

/** Without loss, in the unit of the lab's results. */
const formatSetTime = (scenario: Scenario, ms: number): string =>
  ms < 1000 || (isExactIn(scenario) && ms < 10_000) ? `${formatDecimal(ms)} ms` : `${ms / 1000} s`

/** `faults` are those without which a trial had another result. */
function conclusionOf(scenario: Scenario, faults: readonly number[]): string | undefined {
  if (faults.length > 0) return correctionOf(scenario, faults)
  return faultsOf(scenario).length > 0 ? 'It is about the same without a fault.' : undefined
}
