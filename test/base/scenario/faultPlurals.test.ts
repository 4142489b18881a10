// The same fault of several hosts is named in the plural: "Brokers 2 and 3 cannot fetch".

import { expect, test } from 'vitest'
import { isNamedAfterHost } from '../../../src/base/scenario/faultTexts.ts'
import { labs } from '../../support/labs.ts'

test.each(labs)('each fault of a host in $title has a plural', ({ name, faults }) => {
  const kinds = Object.keys(faults).filter((kind) => isNamedAfterHost({ kind }, name))
  expect(kinds.filter((kind) => faults[kind].plural === undefined)).toEqual([])
})
