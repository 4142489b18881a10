import { render, screen } from '@testing-library/react'
import { expect, test } from 'vitest'
import { ResultCards } from '../../../../src/app/results/ResultCards.tsx'
import { producerScenario, send } from '../../../support/client/producer.ts'
import { openLab } from '../../../support/page.ts'

test('the card of a long run has its text at the first render', () => {
  openLab(producerScenario({ calls: [send(0, { count: 10_000, every: 5 })] }))
  render(<ResultCards />)
  const card = screen.getByRole('article', { name: 'Kafka 3.9' })
  expect(card).toHaveTextContent('records are done')
})
