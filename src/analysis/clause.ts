// Puts the tested cause of one variant into words. The lab's words come first, and general ones replace missing ones.

import { lowerFirst } from '../core/text/grammar.ts'
import type { RichTextPart, RichTextParts } from '../core/text/richText.ts'
import { code, joinRichText, joinWithAnd, toPlainText } from '../core/text/richText.ts'
import { labOf } from '../labs/index.ts'
import type { Statement } from '../results/analysis.ts'
import { isBad } from '../results/measures.ts'
import type { ComparedVariant } from '../results/result.ts'
import { formatRunLength } from '../results/runLength.ts'
import { formatInputValue } from '../scenario/inputs/input.ts'
import { faultsOf } from '../trials/faults.ts'
import type { Finding } from './cause.ts'
import { delaysFailure } from './cause.ts'
import type { Change } from './changes.ts'
import { idInForce } from './changes.ts'
import type { Effect } from './search.ts'
import { CLEAR_GAIN, FULL_GAIN, LARGE_GAIN, SMALL_GAIN } from './search.ts'
import type { Subject } from './subject.ts'

/** A compared variant whose cause was tested. */
export type Explained = ComparedVariant & {
  readonly subject: Subject
  readonly finding: Finding
  readonly statements: readonly Statement[]
}

/** `conclusion` is a clause about what does not help. */
export type Clause = Pick<Statement, 'text' | 'namesFault'> & { readonly conclusion?: string | undefined }

export const joinClauses = (clauses: readonly RichTextParts[]): RichTextPart[] =>
  joinRichText(
    clauses.filter(({ length }) => length > 0),
    ', and ',
  )

/** Without an id: the statement about what happens. */
export const statementAbout = ({ statements, subject }: Explained, id?: string): Statement | undefined =>
  statements.find(({ about }) =>
    id === undefined ? about.length === 0 : about.some((each) => idInForce(subject.scenario, each) === id),
  )

export function clauseOf(side: Explained): Clause {
  const { subject, finding } = side
  const { cause, main, effects, faults } = finding
  const reading = subject.base.readings[subject.measure]
  const withoutFault =
    faults.length === 0 && faultsOf(subject.scenario).length > 0
      ? 'the result is about the same without a fault'
      : undefined
  if (cause.kind === 'none') {
    const text = statementAbout(side)?.text ?? []
    if (isBad(reading)) return { text, conclusion: 'no tested change of a setting or another input avoids this' }
    return { text, conclusion: withoutFault ?? (text.length > 0 ? undefined : 'no timeout decides this result') }
  }
  if (cause.kind === 'fault' || !main) return faultClause(side)
  if (main.changes.length > 1) {
    const names = joinWithAnd(main.changes.map((change) => [nameOf(subject, change)]))
    const ids = main.changes.map(({ id }) => id)
    const own = side.statements.find(({ about }) => ids.every((id) => about.includes(id)))
    return {
      text: own?.text ?? [...names, ' are both too short'],
      conclusion: 'they matter together: raising only one of them is not enough',
    }
  }
  const isHopeless =
    faults.length > 0 &&
    faults.every((index) => subject.scenario.world.faults[index].until === undefined) &&
    effects.every(({ gain }) => gain < FULL_GAIN) &&
    effects.some((effect) => effect.changes[0].id === main.changes[0].id && delaysFailure(subject, effect))
  // The cause is known only from a longer value, so a shorter one alone may not help.
  const pair = main.gain < 0 ? effects.find(({ changes, gain }) => changes.length > 1 && gain >= LARGE_GAIN) : undefined
  return {
    ...limitClause(side, main),
    conclusion: isHopeless ? 'a longer timeout only delays the failure' : pair ? describePair(pair) : withoutFault,
  }
}

const describePair = ({ changes }: Effect): string =>
  `it takes a shorter ${changes.map(({ id }) => id).join(' and a shorter ')} to change it much`

function faultClause(side: Explained): Clause {
  const { main, limit, effects, isComplete } = side.finding
  const helping = effects.filter(
    ({ changes, isConfirmed, gain }) => changes[0].input?.keyIn && gain >= (isConfirmed ? SMALL_GAIN : CLEAR_GAIN),
  )
  const helps = helping.length > 0
  const [much] = helping
    .filter(({ gain }) => gain >= LARGE_GAIN)
    .sort((a, b) => a.changes.length - b.changes.length || b.gain - a.gain)
  const none = isComplete ? 'no timeout' : 'no tested timeout'
  if (limit) return { ...limitClause(side, limit), conclusion: helps ? undefined : `${none} avoids this` }
  const own = statementAbout(side, 'faults')
  const { isCutOff, length } = side.subject
  const conclusion = much
    ? much.changes.length > 1
      ? describePair(much)
      : `only a large change of ${much.changes[0].id} shortens it`
    : `${none} ${helps ? 'changes it much' : 'helps'}${isCutOff ? ` within ${formatRunLength(length.until)}` : ''}`
  if (own) return toPlainText(own.text).startsWith('no timeout') ? own : { ...own, conclusion }
  return { text: main ? ['the result follows the length of the fault'] : [], conclusion }
}

function limitClause(side: Explained, { changes: [change], gain }: Effect): Clause {
  const own = statementAbout(side, change.id)
  if (own) return own
  const { scenario, measure, base } = side.subject
  const now = change.input?.get(scenario, 0)
  const avoids = gain >= FULL_GAIN && isBad(base.readings[measure])
  const [tooSmall, tooLarge] = change.input?.bounds?.unit === 'ms' ? ['short', 'long'] : ['low', 'high']
  // A timeout that is longer than the fault does not expire, so a still longer one changes nothing.
  const { effects } = side.finding
  const isUnreached =
    typeof now === 'number' &&
    Number(change.value) < now &&
    !avoids &&
    effects.some(
      (other) => other.changes[0].id === change.id && Number(other.changes[0].value) > now && other.gain === 0,
    ) &&
    effects.some(({ changes, gain }) => changes[0].kind === 'fault' && gain >= LARGE_GAIN)
  if (isUnreached) {
    const wait = statementAbout(side, 'faults')
    const unreached = [nameOf(side.subject, change), ' does not expire']
    return wait
      ? { ...wait, text: joinClauses([wait.text, unreached]) }
      : { text: ['the wait lasts as long as the fault, and ', ...unreached] }
  }
  const isAboutTime = labOf(scenario).measures[measure].unit === 'ms' && !avoids
  const verb =
    avoids && typeof now === 'number'
      ? `is too ${Number(change.value) > now ? tooSmall : tooLarge} for this`
      : `decides ${isAboutTime ? 'how long this takes' : 'the result'}`
  return { text: joinClauses([statementAbout(side)?.text ?? [], [nameOf(side.subject, change), ` ${verb}`]]) }
}

/** `retries=0`, `the latency (300 ms)`. */
function nameOf({ scenario }: Subject, { id, input }: Change): RichTextPart {
  const value = input?.get(scenario, 0) ?? ''
  if (!input || input.keyIn) return code(`${id}=${value}`)
  return `the ${id === 'nodes' ? 'number of ' : ''}${lowerFirst(input.label)} (${formatInputValue(input, value)})`
}
