// The runs for the messages of librdkafka.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { causes } from '../../../src/tools/diagnose/causes.ts'
import { librdkafka } from '../../../src/tools/diagnose/clients/librdkafka.ts'
import { reproduce } from '../../../src/tools/diagnose/reproduce.ts'
import '../../support/labParts.ts'
import { runOf } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'

const messages = [...new Map(librdkafka.messages.filter(({ run }) => run).map((each) => [each.id, each])).values()]

test.for(messages)('each run for $id has this client, and the value of the log under its name', async (message) => {
  const [key] = message.settings
  const occurrence = { message, alternatives: [], process: message.process ?? 'producer' }
  const role = message.run.situation === 'group' ? 'consumers' : 'producer'
  const anyValue = fc.integer({ min: 11, max: 29 }).map((seconds) => 1000 * seconds)
  await fc.assert(
    fc.asyncProperty(anyValue, async (value) => {
      const known = { kafka: undefined, config: key ? { [key]: value } : {} }
      const attempts = []
      const run = async (scenario) => {
        const [{ clients, config }] = scenario.variants
        expect(clients?.[role]).toBe('librdkafka')
        if (key) expect(Object.values(config)[0][key]).toBe(value)
        return runOf(scenario)
      }
      for (const id of message.causes.slice(0, 3)) attempts.push(await reproduce(occurrence, causes[id], known, run))
      const found = attempts.filter(({ scenario }) => scenario)
      expect(found).not.toEqual([])
      for (const { isStandIn, scenario } of found)
        expect([isStandIn, /Java/.test(scenario.note)]).toEqual([false, false])
    }),
    { numRuns: sampledRuns(1), endOnFailure: true },
  )
})
