import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { keepScreen, readKeptScenario } from '../../../src/app/state/keptScreen.ts'
import { readStored, writeStored } from '../../../src/app/state/localStorage.ts'
import { usePanels } from '../../../src/app/state/panels.ts'
import { readKeptValues } from '../../../src/app/state/reload.ts'
import { initialAppState, setAppState } from '../../../src/app/state/state.ts'
import { firstRevision } from '../../support/firstPreset.ts'
import { pages } from '../../support/page.ts'

const { scenario } = firstRevision
const edited = { ...scenario, title: 'Edited' }
const open = (opened: object): void =>
  setAppState({ draft: { scenario: opened, page: pages.client, invalidInputs: {} } })

function resetStores(): void {
  setAppState(initialAppState, true)
  usePanels.setState(usePanels.getInitialState(), true)
}

beforeEach(() => {
  resetStores()
  open(scenario)
})
afterEach(() => {
  vi.restoreAllMocks()
  sessionStorage.clear()
  resetStores()
})

/** Returns what is stored if the user leaves the page after `happen`. */
function keptAfter(happen: () => void, isInAddress = false) {
  const stop = keepScreen(() => isInAddress)
  happen()
  window.dispatchEvent(new Event('pagehide'))
  stop()
  return JSON.parse(readStored('reload', 'sessionStorage')).values.screen
}

test('a presentation keeps the scenario from before its steps, even if the address has one', () => {
  const kept = keptAfter(() => {
    open(edited)
    usePanels.setState({ isPresenting: true })
    open({ ...scenario, title: 'A later step' })
  }, true)
  expect(readKeptScenario(kept.scenario).scenario.title).toBe('Edited')
})

test('a restored link is kept as it is until a run ends', () => {
  const stored = { address: location.href, values: { screen: { scenario: 'the restored link' } } }
  writeStored('reload', JSON.stringify(stored), 'sessionStorage')
  vi.spyOn(performance, 'getEntriesByType').mockReturnValue([{ type: 'reload' }])
  readKeptValues()
  expect(keptAfter(vi.fn()).scenario).toBe('the restored link')
})

test.each([
  ['a check and a document are kept with their scenario', 'claims', scenario, ['abc', 'a.md']],
  ['a document is not kept behind another tab', 'why', scenario, ['abc', undefined]],
  ['neither a check nor a document is kept after an edit', 'claims', edited, [undefined, undefined]],
])('%s', (_, tab, current, expected) => {
  const kept = keptAfter(() => {
    setAppState({ received: { scenario, check: 'abc' } })
    usePanels.setState({ tab, claim: { scenario, address: 'a.md' } })
    open(current)
  }, true)
  expect([kept.check, kept.document]).toEqual(expected)
})

test('a kept value that is no scenario is reported', () => {
  expect(readKeptScenario({})).toEqual({ problem: 'The scenario from before the reload could not be read.' })
})
