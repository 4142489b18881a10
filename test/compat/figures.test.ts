// The address of a figure in Learn names its situation, release and timer, or only a setting.

import { expect, test } from 'vitest'
import { parseFigureAddress } from '../../src/analysis/learn/figures/address.ts'
import { packagedReleases } from '../support/corpus.ts'

for (const { name, surface } of packagedReleases.filter((each) => each.surface.page?.figures)) {
  test.each(Object.entries(surface.page.figures))(`${name}: the figure %s keeps its ids`, (id, figure) => {
    // Not each release has each situation and timer.
    const opened = figure.situations
      .flatMap((situation) => figure.releases.map((kafka) => `learn/${id}/${situation}/${kafka}`))
      .flatMap((path) => figure.timers.map((timer) => parseFigureAddress(`${path}?timer=${timer}`)))
      .flatMap(({ state, problems }) => (problems.length > 0 ? [] : state))
    expect(new Set(opened.map(({ situation }) => situation.id))).toEqual(new Set(figure.situations))
    expect(new Set(opened.map(({ kafka }) => kafka))).toEqual(new Set(figure.releases))
    expect(new Set(opened.map(({ timer }) => timer))).toEqual(new Set(figure.timers))
    for (const key of figure.keys) expect(parseFigureAddress(`learn/${key}`).problems, key).toEqual([])
  })

  test.each(surface.page.addresses)(`${name}: %s opens`, (address) =>
    expect(parseFigureAddress(address.slice(1)).problems).toEqual([]),
  )
}
