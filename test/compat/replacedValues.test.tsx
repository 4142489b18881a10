// Up to version 1.5.0, Consumer groups ran the Java consumer even if `targets` named librdkafka.

import { render, screen } from '@testing-library/react'
import { expect, test } from 'vitest'
import { LoadNotices } from '../../src/app/frame/Notices.tsx'
import { openInitialUrl } from '../../src/app/state/addressBar.ts'
import { command } from '../support/command.ts'

const LINK =
  '#c1.e.my-crash.1&until=120000&partitions=4&f1=slow-batch,1,5000&v1.max.poll.interval.ms=10000&targets.consumers=librdkafka&title=.b8011d6c'
const WARNING =
  'The consumers now run as librdkafka, which rejects max.poll.interval.ms=10000 with these settings. The run uses 45000 instead.'

test('the command names the value that it replaces in an old link', async () => {
  const { code, stderr } = await command(['link', LINK])
  expect(code).toBe(0)
  expect(stderr).toContain(WARNING)
})

test('the page names the value that it replaces in an old link', async () => {
  history.replaceState(null, '', LINK)
  await openInitialUrl()
  render(<LoadNotices />)
  expect(screen.getByRole('alert').textContent).toContain(WARNING)
})
