import { render, screen } from '@testing-library/react'
import { expect, test } from 'vitest'
import { Verdicts } from '../../../../src/app/results/ResultCards.tsx'
import { drawn } from '../../../../src/app/state/run.ts'
import { producerScenario, send } from '../../../support/client/producer.ts'
import { openLab, shown } from '../../../support/page.ts'

// So long a run is not asked again under other seeds, whose answers would draw the card again.
test('the words for records come by themselves, where nothing else of the lab changes after them', async () => {
  openLab(producerScenario({ calls: [send(0, { count: 10_000, every: 5 })] }))
  render(<Verdicts />)
  const card = screen.getByRole('article', { name: 'Kafka 3.9' })
  expect(card).not.toHaveTextContent('records are done')
  drawn(shown())
  await expect.poll(() => card.textContent).toContain('records are done')
})
