// If a limit stops a quorum run, the result first says so and when. It covers only the events until then.

import { expect, test } from 'vitest'
import { toPlainText } from '../../../../src/core/text/richText.ts'
import { ms } from '../../../../src/core/time.ts'
import { LIMIT } from '../../../../src/core/trace/eventKinds.ts'
import { kindOf, type Trace } from '../../../../src/core/trace/trace.ts'
import { quorumBehaviors } from '../../../../src/labs/quorum/behavior/behavior.ts'
import { quorumResult } from '../../../../src/labs/quorum/results/result.ts'
import type { QuorumConfig, QuorumWorld } from '../../../../src/labs/quorum/scenario/world.ts'
import { worldWithVoters } from '../../../support/quorum/worlds.ts'
import { run } from '../../../support/run.ts'

type Run = { readonly trace: Trace; readonly world: QuorumWorld }

function ran(config: Partial<QuorumConfig>, change: Partial<QuorumWorld>): Run {
  const plainly = worldWithVoters(3)
  const behavior = quorumBehaviors['kraft-3.9']
  const world = { ...plainly, behavior, ...change, config: { ...plainly.config, ...config } }
  return { trace: run({ quorum: world, seed: 1 }).trace, world }
}

const ordinary = (text: string): string => text.replace(/\u202f/g, ' ')

function told({ trace, world }: Run) {
  const { headline, caller, tone, row } = quorumResult(trace, world)
  return { headline, caller: ordinary(toPlainText(caller)), tone, row }
}

test('a stable run that reaches a limit reports its margin and the limit', () => {
  const quiet = ran({}, { rowLimit: 200 })
  const { headline, caller, tone } = told(quiet)
  expect(headline).toBe(1480)
  expect(caller).toBe(
    `The run stops at its event limit at ${quiet.trace.until} ms (200 events). The result covers only the time until then. There is no election`,
  )
  expect(tone).toBe('bad')
})

test('a run that reaches a limit before any result has no figure', () => {
  const { trace, world } = ran({}, { rowLimit: 20 })
  const { headline, caller } = told({ trace, world })
  expect(headline).toBeUndefined()
  expect(caller).toBe(
    `The run stops at its event limit at ${trace.until} ms (20 events). The result covers only the time until then. There is no election`,
  )
  const link = quorumResult(trace, world).caller.find((part) => typeof part === 'object')
  expect(typeof link === 'object' && 'row' in link && kindOf(trace, link.row as number)).toBe(LIMIT)
})

test('a run that reaches a limit reports its elections until then', () => {
  const settings = { fetchTimeout: ms(0), electionTimeout: ms(0) }
  const { trace, world } = ran(settings, { latency: ms(0), rowLimit: 100 })
  expect(told({ trace, world }).caller).toMatch(
    /^The run stops at its event limit .*100 events.* until then.*elections/,
  )
})

test('a complete run mentions no limit', () => {
  expect(told(ran({}, {})).caller).toBe('There is no election')
})
