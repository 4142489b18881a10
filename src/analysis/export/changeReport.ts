// A proposed change as plain data, for JSON and the library.

import { encode } from '../../base/scenario/link/link.ts'
import type { Advice, ProposalTable, ProposedChange } from '../answer/proposal.ts'
import {
  formatProposalLine,
  formatVerdictText,
  listCostLines,
  listProposalLines,
  type VerdictLine,
} from '../answer/words.ts'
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

/** A side that the table has not found is left out. `cost` also has what the settings always cost. */
export function tableReportOf({ verdict, comparison }: ProposalTable): Pick<ChangeReport, 'gain' | 'cost' | 'table'> {
  const gain = writeFound(listProposalLines(verdict).filter(({ label }) => label === 'Gain'))
  const cost = writeFound(listCostLines(verdict))
  return { ...(gain && { gain }), ...(cost && { cost }), ...(comparison && { table: `#${encode(comparison)}` }) }
}

function writeFound(lines: readonly VerdictLine[]): string {
  const found = lines.filter(({ side }) => side?.kind !== 'none' && side?.kind !== 'testing')
  return found.map((line) => `${normalizeSpaces(formatVerdictText(line))}.`).join(' ')
}
