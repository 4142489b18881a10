import { fireEvent, render, screen } from '@testing-library/react'
import { expect, test } from 'vitest'
import { TimerHelpPanel } from '../../../src/app/timer/TimerHelpPanel.tsx'
import { configRejectionsOf } from '../../../src/base/scenario/configRejections.ts'
import { writeHelpOfTimer } from '../../../src/base/scenario/helpOfTimer.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { ordinaryCases } from '../../support/ordinaryScenarios.ts'
import { editedPreset, modelOf } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'

const textAfter = (term: string) => screen.queryByText(term, { selector: 'dt' })?.nextElementSibling.textContent
const plain = (text?: string) => text?.replace(/\s/g, ' ')

test.each(ordinaryCases(Math.max(sampledRuns(20), 5)))('each timer of %s has a whole panel', (_, scenario) => {
  const variant = scenario.variants.length - 1
  for (const timer of modelOf(scenario).timers(scenario, variant)) {
    const changes = []
    const { container, unmount } = render(
      <TimerHelpPanel {...{ scenario, variant }} timer={timer.id} grips={{ set: (change) => changes.push(change) }} />,
    )
    const help = writeHelpOfTimer(scenario, variant, timer)
    expect(container.querySelector('h2').textContent).toBe(timer.name)
    for (const term of ['Starts', 'Stops', 'If it expires']) expect(textAfter(term), timer.id).toMatch(/\w/)
    expect(plain(textAfter('In the log'))).toBe(plain(help.log))
    expect(plain(textAfter('Too short'))).toBe(plain(help.tooShort?.text))
    expect(plain(textAfter('Too long'))).toBe(plain(help.tooLong?.text))
    for (const part of [help.relation, help.default, help.since, help.kip, help.source, timer.absence])
      expect(plain(container.textContent).toLowerCase()).toContain(plain(part ?? '').toLowerCase())

    const slider = container.querySelector('[type=range]')
    const input = timer.input && !timer.absence ? inputOf(scenario, timer.input) : undefined
    expect(slider !== null, timer.id).toBe(typeof input?.get(scenario, variant) === 'number')
    for (const key of slider ? ['Home', 'End'] : []) fireEvent.keyDown(slider, { key })
    for (const { input, variants, value } of changes)
      expect(configRejectionsOf(input.set(scenario, variants, value)), timer.id).toEqual([])
    unmount()
  }
})

test('the slider says why Kafka rejects a value, and the KIP is a link', () => {
  const scenario = editedPreset('retries-add-up', { 'delivery.timeout.ms': 100_000 })
  render(<TimerHelpPanel scenario={scenario} variant={1} timer="request" grips={{ set: () => undefined }} />)
  expect(screen.getByRole('link', { name: 'KIP-19' })).toHaveAttribute('href', '#kip-19')
  fireEvent.keyDown(screen.getByRole('slider'), { key: 'End' })
  expect(screen.getByRole('status')).toHaveTextContent('is not possible')
})
