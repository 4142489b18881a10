// The small texts around the picture agree with it: the key below a slider, and the figures in the head of a variant.

import { render, screen } from '@testing-library/react'
import { expect, test } from 'vitest'
import { otherOutcomesOf } from '../../../src/analysis/results/headline/otherOutcomes.ts'
import { listUnneededLanes } from '../../../src/analysis/results/picture/laneNeeds.ts'
import { Sliders } from '../../../src/app/scenario/inputs/Sliders.tsx'
import { shownKeysOf } from '../../../src/app/scenario/inputs/shownKeys.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { readScreen } from './screen.ts'
import { openExample, openLinked } from './session.ts'

test('a slider has only the keys of the drawn variants', async () => {
  await openLinked('c1.crash.2')
  const { container } = render(<Sliders />)
  await screen.findAllByText('Session timeout')
  const keys = [...container.querySelectorAll('.input-key')].map((key) => key.textContent)
  expect(keys.filter((key) => key.includes('session'))).toEqual(['session.timeout.ms', 'session.timeout.ms'])
})

test('a field for both group protocols has the key of each', async () => {
  await openLinked('c1.crash.2')
  const { scenario } = readScreen().run
  expect(shownKeysOf(inputOf(scenario, 'session.timeout.ms'), scenario, [1, 2])).toEqual([
    'session.timeout.ms',
    'group.consumer.session.timeout.ms',
  ])
})

test('writes that stay blocked are not also blocked temporarily', async () => {
  await openLinked(
    'c1.e.min-isr.3&v1.min.insync.replicas=3&selected=2,20&question=blocked&was=min-isr.3&v1.name=&v2.name=.91b203bc',
  )
  const { run } = readScreen()
  expect(run.readings[1].blocked.value).toBe(1)
  expect(otherOutcomesOf(run, 1).map(({ id }) => id)).not.toContain('paused')
})

test('the lane of a leader that stays does not say that there is none', async () => {
  await openLinked('c1.e.cutoff.3&f1=cut-link,1,0-3000&preset=cutoff&selected=2,123&range=0,8000&was=cutoff.3.54432e5f')
  const lanes = readScreen().groups.flatMap((group) => group.lanes.filter(({ id }) => id === 'state'))
  expect(lanes.map(({ labels }) => labels[0].name)).toEqual(['no leader', 'leader unavailable'])
})

test('a commit that waits for a failed coordinator has the lane of the broker session', async () => {
  await openLinked(
    'c1.e.commits.1&f1=kill,4,5000&preset=commits&range=0,48000&question=readGap,broker-session,consumer-request&was=commits.1.146477f0',
  )
  const { run, groups } = readScreen()
  expect(listUnneededLanes({ run, groups })).not.toContain('0 timer broker-session')
})

test('a send() that works differs in words from one that returns a failed future', async () => {
  await openExample('max-block')
  expect(readScreen().headline).toContain('and returns normally after')
})
