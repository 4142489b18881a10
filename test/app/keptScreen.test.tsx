import { act, renderHook } from '@testing-library/react'
import { afterEach, expect, test, vi } from 'vitest'
import { useKeptState } from '../../src/app/controls/useReload.ts'
import { readKeptScenario } from '../../src/app/state/keptScreen.ts'
import { readKeptValues } from '../../src/app/state/reload.ts'
import { labs } from '../support/labs.ts'

afterEach(() => {
  vi.restoreAllMocks()
  sessionStorage.clear()
  history.replaceState(null, '', location.pathname)
})

test.each(labs)('a scenario of $name can be kept without a link', ({ presets }) => {
  for (const { scenario } of presets)
    expect(readKeptScenario(JSON.parse(JSON.stringify(scenario)))).toMatchObject({ scenario })
})

test.each([
  ['a reload restores a value once', 'reload', '#learn', 5],
  ['a link that is opened anew does not', 'navigate', '#learn', 0],
  ['a reload of another address does not', 'reload', '#check', 0],
])('%s', (_, type, address, expected) => {
  const mount = () => renderHook(() => useKeptState('answer', 0))
  history.replaceState(null, '', '#learn')
  const before = mount()
  act(() => before.result.current[1](5))
  window.dispatchEvent(new Event('pagehide'))
  before.unmount()
  history.replaceState(null, '', address)
  vi.spyOn(performance, 'getEntriesByType').mockReturnValue([{ type }])
  readKeptValues()
  expect([mount().result.current[0], mount().result.current[0]]).toEqual([expected, 0])
})
