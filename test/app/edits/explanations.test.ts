// Checks the explanation of each outcome after seeded random chains of edits and proposals, and after edits that once had
// a wrong or an empty one.

import { expect, test } from 'vitest'
import { chooseRow, drawTableRun } from '../../../src/app/state/chooseRow.ts'
import { appState } from '../../../src/app/state/state.ts'
import { linkOf } from '../../../src/app/state/view/storedView.ts'
import { uniform } from '../../../src/base/core/random.ts'
import { partOf } from '../../../src/base/scenario/labs.ts'
import { cardIds } from '../../support/examples.ts'
import { labs } from '../../support/labs.ts'
import { SEED } from '../../support/propertySeed.ts'
import { sampledRuns } from '../../support/sample.ts'
import cases from './explanationCases.json'
import { brokenExplanationLawsOf } from './explanationLaws.ts'
import { addAnyFault, describeSystem, makeEdit, makeProposal, NEW_LABS } from './randomEdits.ts'
import { formatScreen, readScreen } from './screen.ts'
import { clickAndWait, openExample, openLinked, openNew } from './session.ts'

test.each(labs)('each outcome of $name has its own entries', ({ name, outcomes }) => {
  const { byMeasure } = partOf(name, 'model').explanations
  const lacking = outcomes.filter(
    ({ id }) => !(byMeasure[id]?.portions ?? byMeasure[id]?.present) || !byMeasure[id].absent,
  )
  expect(lacking).toEqual([])
})

const numbers = Array.from({ length: sampledRuns(200) }, (_, n) => n + 1)

test.each(numbers)('each outcome after chain %i has a true explanation', async (number) => {
  let rolls = 0
  const roll = () => uniform(SEED, 'explained chain', String(number), rolls++)
  const half = Math.floor(number / 2)
  const edits: string[] = []
  if (number % 2 === 1) {
    await openNew(NEW_LABS[half % NEW_LABS.length])
    edits.push(describeSystem(roll), addAnyFault(roll), makeProposal(roll))
  } else {
    await openExample(cardIds[(5 * half) % cardIds.length])
    edits.push(makeEdit(roll), makeEdit(roll))
  }
  const { run, compared } = readScreen()
  expect(brokenExplanationLawsOf(run, compared), `${edits.join('; ')} #${linkOf(appState())}`).toEqual([])
})

test.each(cases)('$name', async ({ link, row, drawnRun, says, omits = [] }) => {
  await openLinked(link)
  if (row) await clickAndWait(() => chooseRow(row))
  if (drawnRun !== undefined) drawTableRun(drawnRun)
  const screen = readScreen()
  const captions = screen.groups.flatMap(({ lanes }) => lanes.map((lane) => lane.captions?.[0]))
  const text = [formatScreen('', screen), ...captions].join('\n')
  for (const words of says) expect(text).toContain(words)
  for (const words of omits) expect(text).not.toContain(words)
})
