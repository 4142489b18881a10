// What the page shows when it opens a system with more replicas than brokers.

import { screen } from '@testing-library/react'
import { expect, test, vi } from 'vitest'
import { pool } from '../../src/analysis/workers/pagePool.ts'
import { reviewScreen } from '../../src/app/App.tsx'
import { appState } from '../../src/app/state/state.ts'
import { setNodeCount } from '../../src/base/scenario/edit/edit.ts'
import { decode, encode } from '../../src/base/scenario/link/link.ts'
import { enter } from '../support/form.tsx'
import { smallReview } from '../support/smallReview.ts'
import { field, headline, openPage, openSettings, type } from '../support/wholePage.tsx'

const REASON = /A topic cannot have 3 replicas on 2 brokers/

test('a review has the reason at the field, and starts once the system is valid', async () => {
  await reviewScreen.load()
  await openPage(encode(setNodeCount(smallReview, 2)))
  const runTrials = vi.spyOn(pool, 'runTrials').mockReturnValue(new Promise(() => undefined))
  expect(headline()).toHaveTextContent('The review cannot run')
  expect(field('Number of replicas')).toBeInvalid()
  expect(field('Number of replicas')).toHaveAccessibleDescription(REASON)
  await type('Number of replicas', '2')
  expect(screen.queryByText(REASON)).toBeNull()
  expect(runTrials).toHaveBeenCalled()
})

test('a lab has the reason at the field, and runs once the scenario is valid', async () => {
  await openPage(encode(setNodeCount(decode('c1.broker-dies.2').scenario, 2)))
  expect(headline()).toHaveTextContent('No result')
  expect(screen.getByRole('alert')).toHaveTextContent(REASON)
  await openSettings()
  const replicas = document.querySelector('.settings-form [name="world.workload.replicas"]')
  expect(replicas).toBeInvalid()
  expect(replicas).toHaveAccessibleDescription(REASON)
  enter(replicas, '2')
  expect(appState().run.scenario.world.nodes).toHaveLength(2)
})
