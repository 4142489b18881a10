// Prints the gain and the cost of an answer, and the sentences about its folded situations. All outputs use these words.

import { formatResultDuration } from '../../base/core/text/duration.ts'
import { formatCount, formatList, lowerFirst } from '../../base/core/text/grammar.ts'
import type { Answer, AnswerSide, AnswerSituation, AnswerVerdict, SituationStatus } from './types.ts'

/** One line above the picture. */
export type VerdictLine = {
  /** The position of its option among the columns. */
  readonly column: number
  /** The name of that option, if there are several. */
  readonly option: string | undefined
  readonly label: 'Gain' | 'Cost' | 'Also' | 'Not tested'
  readonly side: AnswerSide | undefined
  /** What it says, and the quieter words that follow. Neither has a period at its end. */
  readonly text: string
  readonly qualifier: string
}

/** Returns the lines Gain and Cost for each option, or one that says why it is not tested. */
export function listVerdictLines({ verdicts, columns }: Pick<Answer, 'verdicts' | 'columns'>): VerdictLine[] {
  return verdicts.flatMap(({ column, doubt, gain, cost }: AnswerVerdict): VerdictLine[] => {
    const option = verdicts.length > 1 ? columns[column].name : undefined
    if (!gain || !cost)
      return [{ column, option, label: 'Not tested', side: undefined, text: doubt ?? '', qualifier: '' }]
    return [
      { column, option, label: 'Gain', side: gain, ...wordSide(gain) },
      { column, option, label: 'Cost', side: cost, ...wordSide(cost) },
    ]
  })
}

function wordSide(side: AnswerSide): Pick<VerdictLine, 'text' | 'qualifier'> {
  switch (side.kind) {
    case 'measured':
      return { text: side.text, qualifier: side.condition }
    case 'stated':
      return {
        text: side.text.replace(/\.$/, ''),
        qualifier: side.isSimulated ? '(no clear effect in these runs)' : '(not simulated)',
      }
    case 'none':
      return { text: 'None in the tested situations', qualifier: '' }
    case 'testing':
      return { text: 'Testing…', qualifier: '' }
  }
}

/** Returns the words that count the further costs, or an empty string. */
export function describeMoreCosts({ label, side }: VerdictLine): string {
  const count = label === 'Cost' && side?.kind === 'measured' ? side.more : 0
  return count > 0 ? `${formatCount(count, 'more cost')} in the table` : ''
}

/** Returns what follows the label of a line, without a period: `Writes stop for 31 s → 11 s, if the leader goes offline`. */
export function formatVerdictText({ text, qualifier, side }: VerdictLine): string {
  if (qualifier === '') return text
  return side?.kind === 'measured' ? `${text}, ${qualifier}` : `${text} ${qualifier}`
}

/** Returns the label of a line, with its option if there are several: `Gain of “Fast”`. */
export function formatVerdictLabel({ label, option }: VerdictLine): string {
  if (option === undefined) return label
  return label === 'Not tested' ? `“${option}” is not tested` : `${label} of “${option}”`
}

/** Returns all gains and costs as one text, without its last period. */
export const formatVerdicts = (answer: Answer): string =>
  listVerdictLines(answer)
    .map((line) => `${formatVerdictLabel(line)}: ${formatVerdictText(line)}`)
    .join('. ')

/** Returns the sentence that says what the picture below Gain and Cost shows. The user's faults start `delayMs` later in it. */
export function describePicture(
  { situations }: Pick<Answer, 'situations'>,
  id: string | undefined,
  delayMs: number,
): string {
  const label = situations.find((situation) => situation.id === id)?.label
  if (label) return `The picture shows one run ${lowerFirst(label)}.`
  if (delayMs > 0)
    return `The picture shows one run of the table, in which your faults start ${formatResultDuration(delayMs)} later.`
  return 'The picture shows one run of your scenario.'
}

export const listWithStatus = ({ situations }: Answer, ...wanted: SituationStatus[]): AnswerSituation[] =>
  situations.filter(({ status }) => wanted.includes(status))

/** Returns the words about the situations that share a row, such as `Similar if a zone goes offline`, or an empty string. */
export function describeSharing({ situations }: Answer, id: string): string {
  const labels = situations.filter(({ sharedWith }) => sharedWith === id).map(({ label }) => lowerFirst(label))
  return labels.length > 0 ? `Similar ${nameSome(labels, 'and')}` : ''
}

/** A sentence names this many situations, and counts the rest. */
const MAX_NAMED = 3

function nameSome(labels: readonly string[], conjunction: 'and' | 'or'): string {
  const rest = labels.length - MAX_NAMED
  const named = rest > 0 ? [...labels.slice(0, MAX_NAMED), `in ${formatCount(rest, 'more situation')}`] : labels
  return formatList(named, conjunction)
}

/** Returns the sentences about the situations that have no row, for an output that cannot unfold them. */
export function describeFoldedSituations(answer: Answer): string[] {
  const name = (situations: readonly AnswerSituation[], conjunction: 'and' | 'or'): string =>
    nameSome(
      situations.map(({ label }) => lowerFirst(label)),
      conjunction,
    )
  const minor = name(listWithStatus(answer, 'minor'), 'and')
  const same = name(
    listWithStatus(answer, 'same').filter(({ failsAlike }) => !failsAlike),
    'or',
  )
  const failing = name(
    answer.situations.filter(({ failsAlike }) => failsAlike),
    'or',
  )
  const untested = name(listWithStatus(answer, 'not tested'), 'and')
  const testingCount = listWithStatus(answer, 'testing').length
  const sentences = [
    minor && `There are similar or smaller effects ${minor}.`,
    same && `There is no difference ${same}.`,
    failing && `All variants fail alike ${failing}.`,
    untested && `The system is too large to be tested ${untested}.`,
    testingCount > 0 && `The change is not yet tested in ${formatCount(testingCount, 'more situation')}.`,
  ]
  return sentences.filter((sentence): sentence is string => Boolean(sentence))
}

const TESTING = { kind: 'testing' } as const

/** Returns the lines of a piece of advice. Until its table has a verdict, they say that it is being tested. */
export function listProposalLines(verdict: AnswerVerdict = { column: 1, gain: TESTING, cost: TESTING }): VerdictLine[] {
  const lines = listVerdictLines({ verdicts: [verdict], columns: [] })
  // The one cost of the table must not hide a guarantee that the change gives up, such as a partition that stays online.
  const { column, cost, statedCosts = [] } = verdict
  const others = statedCosts.filter((text) => cost?.kind !== 'stated' || text !== cost.text)
  if (others.length === 0) return lines
  const text = others.join(' ').replace(/\.$/, '')
  return [...lines, { column, option: undefined, label: 'Also', side: undefined, text, qualifier: '' }]
}

/** Returns a line for an output without its table, and without a period: `Cost: Records fail: 0 → 3, if … (1 more cost in the table)`. */
export function formatProposalLine(line: VerdictLine): string {
  const more = describeMoreCosts(line)
  return `${line.label}: ${formatVerdictText(line)}${more && ` (${more})`}`
}

/** Returns the lines Cost and Also of a piece of advice. */
export const listCostLines = (verdict: AnswerVerdict | undefined): VerdictLine[] =>
  listProposalLines(verdict).filter(({ label }) => label === 'Cost' || label === 'Also')
