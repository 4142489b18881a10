// A proposed change as plain data, for JSON and the library.

import { encode } from '../../base/scenario/link/link.ts'
import type { Advice, ProposalTable, ProposedChange } from '../answer/proposal.ts'
import { formatProposalLine, formatVerdictText, listProposalLines } from '../answer/words.ts'
import { normalizeSpaces } from './transcript.ts'
import type { VariantReport } from './types.ts'

type ChangeReport = NonNullable<VariantReport['changes']>[number]

export const adviceReportOf = (advice: Advice): ChangeReport => {
  const [gain] = listProposalLines(advice.verdict)
  return { ...changeReportOf(advice, formatProposalLine(gain)), ...tableReportOf(advice) }
}

/** `result` says what the change is for. */
export function changeReportOf(
  { label, verified, settings, applied, note }: ProposedChange,
  result: string,
): ChangeReport {
  return {
    change: normalizeSpaces(label),
    result: normalizeSpaces(result),
    ...(verified && { advice: normalizeSpaces(verified) }),
    set: Object.fromEntries(settings.map(({ id, to }) => [id, to])),
    applied: applied.map(({ owner, lines }) => ({ by: owner, lines })),
    ...(note && { note }),
  }
}

/** A side that the table has not found is left out. */
export function tableReportOf({ verdict, comparison }: ProposalTable): Pick<ChangeReport, 'gain' | 'cost' | 'table'> {
  const found = listProposalLines(verdict).filter(({ side }) => side?.kind === 'measured' || side?.kind === 'stated')
  const sides = found.map((line) => [line.label.toLowerCase(), `${normalizeSpaces(formatVerdictText(line))}.`])
  return { ...Object.fromEntries(sides), ...(comparison && { table: `#${encode(comparison)}` }) }
}
