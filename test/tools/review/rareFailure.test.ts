// A review has enough cases to find a failure that few timings have.

import { expect, test } from 'vitest'
import { review } from '../../../src/entry/library/index.ts'
import { systemFile } from '../../support/smallSystem.ts'

test('a failure in 1 of 20 timings is found', () => {
  expect(
    review({ ...systemFile('eight-runs'), keep: ['producer', 'consumers', 'brokers', 'controllers'] }).status,
  ).toBe('fails')
})
