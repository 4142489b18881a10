// Links of every lab with their result checks, one for each length of the list of corrections. A recorded check is never
// replaced, so results cannot change without a new correction that covers them.

import { readFileSync } from 'node:fs'
import { assert, expect, test } from 'vitest'
import { compareCheck } from '../../src/analysis/export/compareCheck.ts'
import { corrections, correctionsSince } from '../../src/analysis/export/corrections.ts'
import { checkOf } from '../../src/analysis/export/resultCheck.ts'
import { checkIn, parseCheck } from '../../src/base/scenario/link/check.ts'
import { decode } from '../../src/base/scenario/link/link.ts'
import type { Scenario } from '../../src/base/scenario/scenario.ts'
import { labs } from '../support/labs.ts'
import { runOf } from '../support/run.ts'

const file = new URL('checkedLinks.json', import.meta.url)
const checksByLink: Record<string, string[]> = JSON.parse(readFileSync(file, 'utf8'))

const ADD_A_ROW = 'If a rule was corrected, append a row that covers it to src/analysis/export/corrections.ts'

function scenarioOf(link: string): Scenario {
  const decoded = decode(link)
  assert('scenario' in decoded, link)
  return decoded.scenario
}

const revisionOf = (check: string): number => parseCheck(check)?.revision ?? Number.POSITIVE_INFINITY
const isCurrent = (check: string): boolean => revisionOf(check) === corrections.length

/** Returns the checks, with one for the current list of corrections. */
function expectExplained(link: string, checks: string[]): string[] {
  const scenario = scenarioOf(link)
  const run = runOf(scenario)
  for (const check of checks) {
    expect(scenarioOf(`${link}.${check}`)).toEqual(scenario)
    expect(checkIn(`${link}.${check}`)).toBe(check)
    const { kind, text } = compareCheck(check, run)
    const isExplained = kind === 'different' && correctionsSince(revisionOf(check), scenario).length > 0
    expect(kind === 'same' || isExplained, `${link}: ${text} ${ADD_A_ROW}`).toBe(true)
  }
  return checks.some(isCurrent) ? checks : [...checks, checkOf(run)]
}

test('a result check fails only after a correction', async () => {
  const now = Object.entries(checksByLink).map(([link, checks]) => [link, expectExplained(link, checks)])
  await expect(`${JSON.stringify(Object.fromEntries(now), null, 2)}\n`).toMatchFileSnapshot('checkedLinks.json')
})

test('the checked links cover every workload of every lab', () => {
  const covered = Object.keys(checksByLink).map((link) => scenarioOf(link).world.workload.kind)
  expect(new Set(covered)).toEqual(new Set(labs.flatMap(({ workloads }) => Object.keys(workloads))))
})
