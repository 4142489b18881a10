// Builds the reason from tested causes: first the faults, then the limit in each variant, then what makes them differ.

import type { RichTextPart, RichTextParts } from '../core/text/richText.ts'
import { asSentence, code, joinRichText, joinWithAnd, toPlainText } from '../core/text/richText.ts'
import { timeOfRow } from '../core/trace/trace.ts'
import { withVariant } from '../results/headline.ts'
import { isBad, measureOf } from '../results/measures.ts'
import { describeFaults } from '../results/reason.ts'
import type { ComparedVariant } from '../results/result.ts'
import type { Run } from '../results/run.ts'
import { isStopped } from '../results/run.ts'
import { faultsOf } from '../trials/faults.ts'
import type { Finding } from './cause.ts'
import type { Clause, Explained } from './clause.ts'
import { clauseOf, joinClauses, statementAbout } from './clause.ts'
import type { Difference, Gap } from './gap.ts'
import type { Subject } from './subject.ts'

/** A compared variant. It has no finding if its run is too large to repeat. */
type Named = ComparedVariant & { readonly subject: Subject | undefined; readonly finding: Finding | undefined }

export function describeReason(run: Run, variants: readonly Named[], gap: Gap | undefined): RichTextParts {
  const sides = variants.flatMap(({ subject, finding, ...named }): Explained[] =>
    subject && finding
      ? [
          {
            ...named,
            subject,
            finding,
            statements: run.model.statements(subject.trace, subject.scenario, subject.measure),
          },
        ]
      : [],
  )
  if (variants.some(({ index }) => isStopped(run, index))) return ['Without a result, the cause cannot be tested.']
  if (sides.length < variants.length) return ['The run has too many events to test its cause.']
  const clauses = clausesOf(run, sides, gap)
  const hasSameFaults = new Set(sides.map(({ subject }) => faultsOf(subject.scenario).join())).size === 1
  const faultsIn = (n: number): readonly number[] =>
    clauses[n] && !clauses[n].namesFault ? sides[n].finding.faults : []
  const shared = [...new Set(sides.flatMap((_, n) => faultsIn(n)))].sort((a, b) => a - b)
  const texts = sides.map(({ subject, name }, n) => {
    const faults = hasSameFaults ? '' : describeFaults(subject.scenario, faultsIn(n), 1)
    const text = joinClauses([name.includes(faults) ? [] : [faults], clauses[n]?.text ?? []])
    return subject.isLonger && text.length > 0 ? ['in a longer run, ', ...text] : text
  })
  const merged = mergedText(texts)
  const limits = merged
    ? [merged]
    : texts.map((text, n) =>
        text.length === 0 || toPlainText(text).startsWith(sides[n].name)
          ? text
          : [`${withVariant(sides[n].name)}, `, ...text],
      )
  const conclusions = clauses.flatMap((clause) => (clause ? [clause.conclusion] : []))
  // A difference that avoids the result contradicts "nothing helps".
  const isAvoided = gap?.differences.length && clauses[1 - gap.worse] === undefined
  const kinds = new Set(sides.flatMap(({ finding }, n) => (clauses[n] ? finding.cause.kind : [])))
  // The conclusion that holds for both is that of the variant in which a setting helps most.
  const gains = sides.map(({ subject, finding: { effects, isComplete } }, n) =>
    clauses[n]
      ? Math.max(
          isComplete && !subject.isCutOff ? 0 : Number.MIN_VALUE,
          ...effects.map(({ changes, gain }) => (changes[0].input?.keyIn ? gain : 0)),
        )
      : -1,
  )
  const weakest = clauses[gains.indexOf(Math.max(...gains))]?.conclusion
  const isContradicted = gap?.differences.some(({ kind }) => kind === 'setting') && kinds.has('fault')
  const isShared =
    kinds.size === 1 && conclusions.every(Boolean) && !isContradicted && !(isAvoided && kinds.has('none'))
  const sentences = [
    [hasSameFaults ? describeFaults(sides[0].subject.scenario, shared) : ''],
    ...limits,
    [(isShared && weakest) || ''],
    ...(gap ? describeGap(run, sides, gap, limits.map(toPlainText).join(' ')) : []),
  ]
  return joinRichText(sentences.filter((parts) => toPlainText(parts) !== '').map(asSentence), ' ')
}

/** A variant gets no clause if it has nothing to explain in the headline, and another one has. */
function clausesOf(run: Run, sides: readonly Explained[], gap: Gap | undefined): (Clause | undefined)[] {
  const topics = [measureOf(run), gap?.measure]
  const isRelevant = ({ subject: { measure, base }, finding }: Explained): boolean => {
    const isOwnFailure =
      base.readings[measure]?.severity === 'failure' &&
      sides.some(({ subject }) => !isBad(subject.base.readings[measure]))
    return (
      (finding.cause.kind !== 'none' || isBad(base.readings[measure])) && (topics.includes(measure) || isOwnFailure)
    )
  }
  const choices = sides.map((side) => (gap?.holds === 'chance' ? (statementAbout(side, 'chance')?.text ?? []) : []))
  const hasOwnChoice = new Set(choices.map(toPlainText)).size > 1
  return sides.map((side, n): Clause | undefined => {
    const isSpared =
      side.finding.faults.length === 0 &&
      !isBad(side.subject.base.readings[side.subject.measure]) &&
      sides.some(({ finding }) => finding.faults.length > 0)
    if (isSpared && endsBeforeFaults(side.subject)) return { text: ['the result comes before the fault starts'] }
    if (hasOwnChoice)
      return isSpared ? { text: choices[n] } : withText(clauseOf(side), (text) => joinClauses([choices[n], text]))
    if (sides.some(isRelevant) && (isSpared || !isRelevant(side))) return undefined
    // If only one variant has the problem, the way in which they differ describes both best.
    const [difference, second] = gap?.measure === side.subject.measure ? gap.differences : []
    const hasProblem = ({ subject }: Explained): boolean => isBad(subject.base.readings[side.subject.measure])
    const isAvoided = difference && !second && hasProblem(side) !== hasProblem(sides[1 - n])
    return (isAvoided && difference.kind !== 'world' && statementAbout(side, difference.id)) || clauseOf(side)
  })
}

function endsBeforeFaults({ scenario, base, measure, trace }: Subject): boolean {
  const { row = -1, noun } = base.readings[measure] ?? {}
  const starts = faultsOf(scenario).map((index) => scenario.world.faults[index].at)
  return row >= 0 && noun === undefined && starts.length > 0 && timeOfRow(trace, row) < Math.min(...starts)
}

const withText = (clause: Clause, change: (text: RichTextParts) => RichTextParts): Clause => ({
  ...clause,
  text: change(clause.text),
})

/** The text of all variants, if they differ at most in the values of settings. Those values are left out. */
function mergedText([first, second = first]: readonly RichTextParts[]): RichTextParts | undefined {
  if (toPlainText(first) === toPlainText(second)) return first
  const keyOf = (part: RichTextPart): RichTextPart =>
    typeof part !== 'string' && part.as === 'code' ? code(part.text.split('=')[0]) : part
  if (toPlainText(first.map(keyOf)) !== toPlainText(second.map(keyOf))) return undefined
  return first.map((part, n) => (toPlainText([part]) === toPlainText(second.slice(n, n + 1)) ? part : keyOf(part)))
}

/** A difference below this fraction needs no explanation. */
const TINY_GAP = 0.01

/** Clauses about the difference between the variants. `said` is the text before them. */
function describeGap(run: Run, sides: readonly Explained[], gap: Gap, said: string): RichTextParts[] {
  const { worse, holds, tally } = gap
  const [inBad, inGood] = [tally.wins[worse], tally.wins[1 - worse]]
  if (holds === 'chance')
    return [
      [
        `chance decides the difference: the result is better ${withVariant(sides[1 - worse].name)} in ${inGood} of ${tally.runs} runs, and ${withVariant(sides[worse].name)} in ${inBad}`,
      ],
    ]
  if (gap.differences.at(0)?.id === 'seed')
    return [['chance decides the difference, because the variants have different seeds']]
  const timing =
    holds === 'sometimes' ? `this depends on chance: the variants differ in ${inGood} of ${tally.runs} runs` : ''
  const [a, b] = sides.map(({ index }) => run.readings[index][gap.measure])
  const isTiny = a && b && a.predicate === b.predicate && Math.abs(a.value - b.value) < TINY_GAP * a.value
  return isTiny ? [] : [describeDifference(run, sides, gap, said), [timing]]
}

const MAX_NAMED_DIFFERENCES = 3

function describeDifference(
  run: Run,
  sides: readonly Explained[],
  { worse, differences, measure }: Gap,
  said: string,
): RichTextParts {
  if (differences.length === 0) return ['no single setting or behavior explains the difference']
  if (differences.length > MAX_NAMED_DIFFERENCES)
    return [`${differences.length} differences explain the gap only together`]
  if (differences.length > 1)
    return [...joinWithAnd(differences.map((each) => [differenceName(each)])), ' make the difference only together']
  const [{ id, kind, label, values, isDefault }] = differences
  const [bad, good] = [sides[worse], sides[1 - worse]]
  // If the gap is in another measure than the cause, nothing has said yet how a setting acts.
  for (const side of kind === 'switch'
    ? [good, bad]
    : bad.subject.measure !== measure && !said.includes(label)
      ? [bad, good]
      : []) {
    const statements = run.model.statements(side.subject.trace, side.subject.scenario, measure)
    const own = statementAbout({ ...side, statements }, id)
    if (own) return said.includes(toPlainText(own.text)) ? [] : [`${withVariant(side.name)}, `, ...own.text]
  }
  // The names of the variants show what the user has changed.
  if (!isDefault)
    return id === 'faults' || said.includes(label) ? [] : [differenceName(differences[0]), ' makes the difference']
  const isSaid = values.every((value) => said.includes(`${id}=${value}`))
  const each = isSaid ? '' : `: ${sides.map(({ name }, n) => `${values[n]} ${withVariant(name)}`).join(' and ')}`
  return [
    kind === 'setting' ? 'the default of ' : '',
    differenceName(differences[0]),
    ` makes the difference${each}`,
  ].filter(Boolean)
}

const differenceName = ({ kind, label }: Difference): RichTextPart =>
  kind === 'switch'
    ? `the behavior "${label}"`
    : kind === 'setting' || label.includes('_')
      ? code(label)
      : `the ${label}`
