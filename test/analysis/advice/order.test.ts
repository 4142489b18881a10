// The laws of the order of advice, on generated ratings.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { orderByGain, type RatedChange, SIMILAR_GAIN } from '../../../src/analysis/advice/problems/order.ts'

const change = fc
  .record({
    ids: fc.subarray(['a', 'b', 'c', 'd'], { minLength: 1 }),
    gain: fc.constantFrom(-0.5, 0, 0.3, 0.66, 0.7, 0.74, 1),
    saves: fc.constantFrom('none', 'none', 'none', 'some', 'all'),
    avoidsDisruption: fc.constantFrom(false, false, true),
    isDrastic: fc.constantFrom(false, false, true),
  })
  .map(({ ids, gain, ...rest }) => ({
    ...rest,
    gain,
    settings: ids.map((id) => ({ id, to: 1 })),
    gains: { outage: gain },
    lengthens: gain < 0,
  }))

const pairsOf = (all) => all.flatMap((a, n) => all.slice(n + 1).map((b) => [a, b]))
const includes = (large, small) => small.settings.every(({ id }) => large.settings.some((step) => step.id === id))
const isPlain = ({ isDrastic, saves }) => !isDrastic && saves === 'none'

const laws: { [name: string]: (ordered: RatedChange[], given: RatedChange[]) => boolean } = {
  'the first change lengthens the wait only to save records or to avoid a disruption': ([first]) =>
    !first?.lengthens || first.avoidsDisruption || first.saves !== 'none',
  'a change that includes another gains more': (ordered) =>
    ordered.every((a) =>
      ordered.every(
        (b) => a === b || !includes(a, b) || a.gain > b.gain + SIMILAR_GAIN || (a.saves === 'all' && b.saves !== 'all'),
      ),
    ),
  'a change of the host or of a guarantee comes last': (ordered) =>
    pairsOf(ordered).every(([a, b]) => !a.isDrastic || b.isDrastic),
  'a change that saves all records comes first': (ordered) =>
    pairsOf(ordered).every(([a, b]) => b.isDrastic || b.saves !== 'all' || a.saves === 'all'),
  'a clearly larger gain comes earlier': (ordered) =>
    pairsOf(ordered.filter(isPlain)).every(([a, b]) => a.gain >= b.gain - SIMILAR_GAIN),
  'equal gains keep their order': (ordered, given) =>
    pairsOf(ordered.filter(isPlain)).every(([a, b]) => a.gain !== b.gain || given.indexOf(a) < given.indexOf(b)),
  'a change is left out only if it lengthens the wait for nothing, or includes another': (ordered, given) =>
    given.every(
      (a) =>
        ordered.includes(a) || (a.lengthens && !a.avoidsDisruption) || given.some((b) => b !== a && includes(a, b)),
    ),
}

test.each(Object.entries(laws))('%s', (_, holds) => {
  const property = fc.property(fc.array(change, { maxLength: 5 }), (given) => {
    expect(holds(orderByGain(given), given)).toBe(true)
  })
  fc.assert(property, { numRuns: 300 })
})
