// The law of fixes: a file with all its fixes passes a strict parser, and the validation of its client.

import { expect } from 'vitest'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { fullReport, quickReport } from '../../../src/tools/doctor/buildReport.ts'
import type { Report } from '../../../src/tools/doctor/report.ts'
import { applyEdits, rewrite } from '../../../src/tools/doctor/rewrite/rewrite.ts'
import { runDirectly } from '../../support/doctor.ts'
import { strictProblems } from '../../support/strictParser.ts'

const refusedKeys = ({ sections }: Report): string[] =>
  sections.flatMap(({ verdict }) => [...verdict.rejections.map(({ involved }) => involved[0]), ...verdict.unknown])

/** Checks the law, and returns the fixed text. Undefined without a diff. Only a mistake that has no fix may remain. */
export async function expectValidFix(
  name: string,
  text: string,
  args: readonly string[] = [],
): Promise<string | undefined> {
  const options = {
    name,
    ...Object.fromEntries(args.flatMap((arg, n) => (n % 2 ? [] : [[arg.slice(2), args[n + 1]]]))),
  }
  const texts = new Map<string, string>()
  const report = await fullReport(readInput(text, options), options, runDirectly, async (edits) => {
    const changed = applyEdits(text, edits)
    texts.set(changed.diff, changed.text)
    return rewrite(text, options, edits)
  })
  if (!report.fix) return undefined
  const changed = texts.get(report.fix.diff)
  const syntax = report.context.syntax.value
  const old = strictProblems(text, syntax)
  expect(
    strictProblems(changed, syntax).filter((each) => !old.includes(each)),
    changed,
  ).toEqual([])
  const repaired = report.sections
    .flatMap(({ findings }) => findings)
    .flatMap(({ severity, fix, diff, keys }) => (severity === 'broken' && fix && !diff.startsWith('#') ? keys[0] : []))
  const left = refusedKeys(report).filter((key) => !repaired.includes(key))
  const after = quickReport(readInput(changed, options), { ...options, kafka: report.kafka })
  expect(
    refusedKeys(after).filter((key) => !left.includes(key)),
    changed,
  ).toEqual([])
  return changed
}
