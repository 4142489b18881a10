import { expect, test } from 'vitest'
import { limits } from '../../../src/base/scenario/limits.ts'
import { defaultOverrides, promiseColumns, promiseRows } from '../../../src/labs/replication/promises/table.ts'
import { counterexampleTitle, explainCounterexampleTitle } from '../../../src/labs/replication/promises/title.ts'
import { historyClasses } from '../../../src/simulation/replication/input/world.ts'

const many = { records: 3, slowDrops: 2, preferredMoves: 1, crashMayLoseLog: true }

test('a counterexample title encodes its query and bounds', () => {
  for (const row of promiseRows)
    for (const { release } of promiseColumns)
      for (const history of historyClasses)
        for (const extras of [defaultOverrides, many]) {
          const title = counterexampleTitle({ row, release, history, extras }, 'blocked', 12)
          expect(title.length).toBeLessThanOrEqual(limits.titleLength)
          const asked = explainCounterexampleTitle(title)
          expect(asked?.question).toMatch(`Does Kafka ${release} (${row.statement}) `)
          expect(asked?.question).toContain(history.requirement)
          expect(asked?.bounds).toMatch(extras === many ? /2 slow followers.*lose the end.*3 records/ : /, 2 records/)
        }
})

test('the wording of a title and its explanation', () => {
  const row = promiseRows.find(({ name }) => name === 'Unclean election off')!
  const history = historyClasses.find(({ name }) => name === 'H1a')!
  const title = counterexampleTitle(
    { row, release: '2.1', history, extras: { ...defaultOverrides, slowDrops: 1 } },
    'blocked',
    7,
  )
  expect(title).toBe('Unclean election off: Kafka 2.1 blocks writes in 7 steps (H1a, 1 slow follower)')
  expect(explainCounterexampleTitle(title)).toEqual({
    question:
      'Does Kafka 2.1 (acks=all, min.insync.replicas=1, unclean election off) keep acknowledged records and accept writes with one broker down (R1)?',
    bounds:
      'No. The search found a shortest counterexample within the bounds H1a: up to 3 crashes, 1 broker down at a time, restarts, up to 1 slow follower, 2 records.',
  })
})

test.each(['', 'My own question', 'Unclean election off, 2.1: R1 in H9 blocks in 7'])(
  '%s is not the title of a counterexample',
  (title) => expect(explainCounterexampleTitle(title)).toBeUndefined(),
)
