// Makes seeded random chains of two or three edits of the gallery's examples, and checks the laws after each edit.
//
// A chain depends only on the seed and its number, so `-t 'chain 7 '` repeats one. To read what the page says after each
// chain, with a link to it, name a file: CHAINS_FILE=chains.txt npx vitest run test/app/edits/chains

import { appendFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { appState } from '../../../src/app/state/state.ts'
import { linkOf } from '../../../src/app/state/view/storedView.ts'
import { uniform } from '../../../src/base/core/random.ts'
import { cardIds } from '../../support/examples.ts'
import { SEED } from '../../support/propertySeed.ts'
import { sampledRuns } from '../../support/sample.ts'
import { brokenLawsOf } from './laws.ts'
import { makeEdit } from './randomEdits.ts'
import { formatScreen, readScreen } from './screen.ts'
import { openExample } from './session.ts'

const CHAINS = 280

const chains = Array.from({ length: sampledRuns(CHAINS) }, (_, n) => [n + 1, cardIds[n % cardIds.length]] as const)

test.each(chains)('chain %i of edits of %s keeps the laws', async (number, id) => {
  let rolls = 0
  const roll = () => uniform(SEED, 'chain', String(number), rolls++)
  const length = roll() < 0.5 ? 2 : 3
  let screen = await openExample(id)
  const edits: string[] = []
  const problems: string[] = []
  while (edits.length < length) {
    const before = screen
    edits.push(makeEdit(roll))
    screen = readScreen()
    problems.push(...brokenLawsOf(before, screen))
  }
  const report = `${formatScreen(`${number}. ${id}: ${edits.join('; ')}`, screen)}Link:     #${linkOf(appState())}\n\n`
  if (process.env.CHAINS_FILE) appendFileSync(process.env.CHAINS_FILE, report)
  expect(problems, report).toEqual([])
})
