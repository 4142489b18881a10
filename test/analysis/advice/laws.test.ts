// A piece of advice is a proposal like the user's own, and it helps.

import { expect } from 'vitest'
import { analyzeRun } from '../../../src/analysis/advice/analyze.ts'
import { withVerdict } from '../../../src/analysis/advice/tables.ts'
import { drawChoice } from '../../../src/analysis/answer/drawChoice.ts'
import { perform, runScenario } from '../../../src/analysis/results/runScenario.ts'
import { addProposal } from '../../../src/base/scenario/edit/proposal.ts'
import { askedMeasureOf, FROM_NEW } from '../../../src/base/scenario/findPreset.ts'
import { decode, encode } from '../../../src/base/scenario/link/link.ts'
import { withOnlyVariant } from '../../../src/base/scenario/variantWorld.ts'
import { adviceFor } from '../../support/advice.ts'
import { conditionalLaws } from '../../support/conditionalLaws.ts'

/** Returns the answer that a user gets who opens a link to the system, adds a proposal, and types the values. */
function enterUnderCompare(system, { settings }) {
  const opened = addProposal({ ...system, preset: FROM_NEW, measure: askedMeasureOf(system) }, 0)
  const typed = settings.reduce((before, { input, to }) => input.set(before, [1], to), opened)
  const run = runScenario(decode(encode(typed)).scenario)
  return perform(analyzeRun(run, drawChoice, { onComparison: () => false })).run.comparison
}

const withoutWhy = ({ why, ...side }) => side

const minimums = { 'same table': 10, 'usual run': 4 }

conditionalLaws('advice has the table of its comparison, and helps', { cases: 20, minimums }, (scenario, applies) => {
  const system = withOnlyVariant(scenario, 0)
  const advice = adviceFor(system).findLast(({ comparison }) => comparison)
  if (!advice) return
  const { verdict } = perform(withVerdict(advice))
  const { verdicts, situations } = enterUnderCompare(system, advice)
  expect(verdict.doubt).toBe(verdicts[0].doubt)
  if (verdict.doubt) return
  applies('same table')
  expect([verdict.gain, verdict.cost]).toEqual([verdicts[0].gain, verdicts[0].cost].map(withoutWhy))

  const [measure] = advice.requirement.split(/\s/)
  const [today, proposal] = situations[0].lines.find((line) => line.measure === measure).cells
  expect(proposal.mark, 'it does not worsen what it is for').not.toBe('worse')
  // A verified change removes a problem, which the usual run can lack.
  if (advice.verified) return expect(proposal.text).not.toMatch(/fails|never ends|keeps growing/)
  applies('usual run')
  expect(proposal.mark === 'better' || proposal.median < today.median, `${today.text} → ${proposal.text}`).toBe(true)
})
