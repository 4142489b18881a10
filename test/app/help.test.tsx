import { render, screen } from '@testing-library/react'
import { expect, test } from 'vitest'
import Help from '../../src/app/frame/Help.tsx'
import { openLab } from '../support/page.ts'
import { presetScenario } from '../support/run.ts'

const dialog = () => screen.getByText(/A variant is one Kafka release/)
const heading = (name: string) => screen.queryByRole('heading', { name, hidden: true })

test.each([
  ['two-dead-of-three', /^This lab simulates how a Kafka client connects/, false],
  ['mute-broker', /^This lab simulates a producer’s records, or one consumer or admin call/, true],
  ['thousand-at-200', /^This lab simulates a KRaft quorum/, false],
  ['eligible-leader-replicas', /^This lab takes one replicated partition through a list of steps/, false],
])('the help for %s describes its lab and lists only its keys', (preset, subject, ofRecords) => {
  openLab(presetScenario(preset))
  render(<Help onClose={() => undefined} />)
  expect(dialog()).toHaveTextContent(subject)
  expect(screen.queryByText(/Move the focused call/) !== null).toBe(ofRecords)
  expect(heading('Scenario')).toBeInTheDocument()
})

test('the replication help has the common colors and no keys for faults', () => {
  openLab(presetScenario('eligible-leader-replicas'))
  render(<Help onClose={() => undefined} />)
  expect(screen.getByText(/Violet: a leader/)).toBeInTheDocument()
  expect(heading('Faults on the timeline')).toBeNull()
  expect(screen.queryByText(/Add a fault/)).toBeNull()
  expect(heading('Table of steps')).toBeInTheDocument()
})
