// Writes What to set for the terminal. The lines of a properties file are for copying, so they never wrap.

import { styled, type TerminalScreen, wrapIndented } from '../../base/core/text/terminal.ts'
import { encode } from '../../base/scenario/link/link.ts'
import type { AnsweredRun } from '../answer/answer.ts'
import type { Advice } from '../answer/proposal.ts'
import { formatProposalLine, listProposalLines } from '../answer/words.ts'
import { variantName } from '../results/headline/variantNames.ts'
import { normalizeSpaces } from './transcript.ts'

/** The text of a piece of advice starts after its number. */
const INDENT = ' '.repeat('  1. '.length)

/** Returns the lines that end a transcript, each with its newline. There are none without advice. */
export function adviceLines({ scenario, advice = [] }: AnsweredRun, screen: TerminalScreen): string[] {
  if (advice.flat().length === 0) return []
  const lines = ['', styled('== What to set', 'bold', screen)]
  for (const [variant, entries] of advice.entries()) {
    if (entries.length > 0 && advice.length > 1)
      lines.push(...wrapIndented(`${variantName(scenario, variant)}:`, screen.columns))
    for (const [index, entry] of entries.entries()) lines.push(...writeAdvice(entry, index + 1, screen.columns))
  }
  return lines.map((line) => `${normalizeSpaces(line)}\n`)
}

function writeAdvice(
  { applied, verdict, verified, note, comparison }: Advice,
  number: number,
  columns: number,
): string[] {
  const lines: string[] = []
  for (const [index, change] of applied.entries()) {
    lines.push(...wrapIndented(change.heading, columns, index === 0 ? `  ${number}. ` : INDENT))
    for (const line of change.lines) lines.push(`${INDENT}  ${line}`)
  }
  for (const line of listProposalLines(verdict))
    lines.push(...wrapIndented(`${formatProposalLine(line)}.`, columns, INDENT))
  const remarks = [verified, note].filter(Boolean).join(' ')
  if (remarks) lines.push(...wrapIndented(remarks, columns, INDENT))
  if (comparison) lines.push(`${INDENT}Table: #${encode(comparison)}`)
  return lines
}
