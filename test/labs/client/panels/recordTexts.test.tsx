import { render, screen } from '@testing-library/react'
import { expect, test } from 'vitest'
import Results from '../../../../src/app/sections/Results.tsx'
import { producerScenario, send } from '../../../support/client/producer.ts'
import { openLab } from '../../../support/page.ts'

test('the result of a long run has its text at the first render', () => {
  openLab(producerScenario({ calls: [send(0, { count: 10_000, every: 5 })] }))
  render(<Results />)
  const card = screen.getByRole('article', { name: 'Kafka 3.9' })
  expect(card).toHaveTextContent('All 10,000 records succeed')
})
