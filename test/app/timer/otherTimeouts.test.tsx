// The laws of the timeouts that have no lane in their figure.

import { fireEvent, render, screen } from '@testing-library/react'
import { describe, expect, test } from 'vitest'
import { addressOfFigure, parseFigureAddress } from '../../../src/analysis/learn/figures/address.ts'
import { contentsOf, scenarioOfFigure } from '../../../src/analysis/learn/figures/figure.ts'
import { figures } from '../../../src/analysis/learn/figures/figures.ts'
import { openedFigure } from '../../../src/analysis/learn/figures/state.ts'
import { OtherTimeoutHelp, OtherTimeouts } from '../../../src/app/learn/figure/OtherTimeouts.tsx'
import { timerMatchesOf } from '../../../src/app/presets/timerMatches.ts'
import '../../support/labParts.ts'

const textAfter = (term: string) => screen.queryByText(term, { selector: 'dt' })?.nextElementSibling.textContent

describe.each(figures)('$id', (figure) => {
  test.each(figure.releases)('each name opens a complete help in Kafka $kafka', ({ kafka }) => {
    const scenario = scenarioOfFigure(figure, figure.situations[0], kafka)
    const { others } = contentsOf(figure, kafka)
    const chosen = []
    render(<OtherTimeouts others={others} selected="" onSelect={(id) => chosen.push(id)} />)
    for (const other of others) {
      fireEvent.click(screen.getByText(other.name))
      expect(chosen.at(-1)).toBe(other.id)
      const { container, unmount } = render(<OtherTimeoutHelp {...{ scenario, other }} />)
      for (const term of ['Starts', 'Stops', 'If it expires', 'With other timers'])
        expect(textAfter(term), `${other.id}: ${term}`).toMatch(/\w/)
      for (const part of [other.name, ...other.keys, 'Source']) expect(container).toHaveTextContent(part)
      expect(container.textContent.includes('Not simulated in this figure'), other.id).toBe(!other.isSimulated)
      unmount()
    }
  })

  test('an address and the search open each one, by its name and by each key', () => {
    const ids = [...figure.timers, ...figure.others.map(({ id }) => id)]
    expect(new Set(ids).size).toBe(ids.length)
    for (const { id, name, keys } of figure.others) {
      const state = openedFigure(figure, id)
      expect(parseFigureAddress(addressOfFigure(state))).toEqual({ state, problems: [] })
      for (const query of [name, ...keys]) {
        const opened = timerMatchesOf(query).map(({ address }) => parseFigureAddress(address).state)
        expect(opened.map((each) => `${each.figure.id} ${each.timer}`)).toContain(`${figure.id} ${id}`)
      }
      for (const key of keys) {
        const { state, problems } = parseFigureAddress(`learn/${key}`)
        const other = state.figure.others.find((each) => each.id === state.timer)
        expect(problems).toEqual([])
        expect(other ? other.keys.includes(key) : state.figure.keys[key] === state.timer, key).toBe(true)
      }
    }
  })
})
