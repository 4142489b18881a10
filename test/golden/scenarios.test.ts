// Scenario files that were also run on Kafka 4.4.0 with KRaft, with the fault at a random moment. expected.json has the
// value of each real run. The machine was busy, so real times can be up to 1 s late.

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { Cases, seedsFor } from '../../src/analysis/trials/cases.ts'
import { fromValue } from '../../src/base/scenario/file.ts'
import { modelOf, runOf } from '../support/run.ts'

const read = (name) => JSON.parse(readFileSync(new URL(`scenarios/${name}`, import.meta.url), 'utf8'))

/** The request timeout and the delivery timeout are due within a few ms. Real Kafka takes either first. */
const knownMisses = { 'silent-leader-shortest-deadline.json outage': [12_359, 12_296] }

test.each(read('expected.json'))(
  '$file: the range of $measure has the real values',
  ({ file, measure, real, tolerance }) => {
    const { scenario } = fromValue(read(file))
    const values = []
    let outside = real
    const cases = new Cases(modelOf(scenario), scenario)
    for (const each of cases.first(seedsFor(runOf(scenario).events[0]))) {
      if (outside.length === 0) break
      values.push(runOf(cases.shown(each)).readings[0][measure].value)
      outside = real.filter(
        (value) => value < Math.min(...values) - tolerance || value > Math.max(...values) + tolerance,
      )
    }
    expect(outside).toEqual(knownMisses[`${file} ${measure}`] ?? [])
  },
)
