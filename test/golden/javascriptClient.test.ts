// A JavaScript configuration is judged by the values that the real client has handed to librdkafka.

import { expect, test } from 'vitest'
import { readInput } from '../../src/analysis/configFiles/read.ts'
import { definitionOf, mainNameOf } from '../../src/base/kafka/librdkafka/definitions.ts'
import { quickReport } from '../../src/tools/doctor/buildReport.ts'
import { editsOf } from '../../src/tools/doctor/rewrite/diff.ts'
import { applyEdits } from '../../src/tools/doctor/rewrite/rewrite.ts'
import { librdkafkaSettingsOf } from '../../src/tools/review/labs/failover/files/librdkafka.ts'
import { readGolden } from '../support/golden.ts'
import { sampled } from '../support/sample.ts'

/** `passed` has the settings of each client in their order, or the error with which the client has refused its options. */
const cases = sampled(
  readGolden('javascript-client.jsonl')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line)),
)

const read = (text: string) => readInput(text, { name: 'client.js' })

/** Of a free text, only the presence counts. A default counts as not set, and the level of the log is left out. */
function comparable(settings: [string, unknown][]) {
  const lastByMainName = new Map(settings.map(([key, value]) => [mainNameOf(key), String(value)]))
  const isText = (key: string): boolean => /\.(id|list|rack)$/.test(key)
  return Object.fromEntries(
    [...lastByMainName]
      .filter(([key, value]) => key !== 'log_level' && value !== definitionOf(key)?.default)
      .map(([key, value]) => [key, isText(key) ? 'text' : value]),
  )
}

function valuesOf(section) {
  const hidden = section.entries.filter(({ hidden }) => hidden).map(({ key }) => [key, 'hidden'])
  const written = { ...section, entries: section.entries.filter(({ key }) => key !== 'transactional.id') }
  return comparable([...Object.entries(librdkafkaSettingsOf(written)), ...hidden])
}

test.each(cases)('program $id has the values that librdkafka got', ({ program, passed }) => {
  const input = read(program)
  expect(input.notes.filter(({ skipped, unread, elsewhere }) => skipped || unread || elsewhere)).toEqual([])
  const { sections } = quickReport(input, {})
  for (const [component, settings] of Object.entries(passed)) {
    const reports = sections.filter(({ section }) => section.component === component)
    // A client without any setting has nothing to check.
    if (reports.length === 0 && settings.length <= 2) continue
    expect(reports).toHaveLength(1)
    const [{ section, verdict, findings }] = reports
    if (typeof settings === 'string') expect(verdict.verdict).toBe('rejected')
    else expect(valuesOf(section)).toEqual(comparable(settings))
    expect(JSON.stringify(findings)).not.toContain('1.9.2')
  }
})

const CHANGES = {
  producer: { acks: '1', retries: '7', 'socket.timeout.ms': '70000', 'enable.idempotence': 'true', 'linger.ms': '9' },
  consumer: {
    'max.poll.interval.ms': '144000',
    'retry.backoff.ms': '150',
    'socket.connection.setup.timeout.ms': '7000',
    'enable.auto.commit': 'false',
    'partition.assignment.strategy': 'range',
  },
  admin: { 'socket.timeout.ms': '70000' },
}

test.each(cases)('a change in program $id reaches librdkafka, and changes no other setting', ({ program }) => {
  for (const section of read(program).sections) {
    for (const [name, value] of Object.entries(CHANGES[section.component])) {
      const key = section.entries.find((entry) => mainNameOf(entry.key) === mainNameOf(name))?.key ?? name
      const edits = editsOf(section, [{ key, value }])
      // Without an object in the client's own call, a new setting has no place.
      if (edits.length === 0 && !section.neighbor) continue
      const { text } = applyEdits(program, edits)
      expect(() => new Function(text)).not.toThrow()
      const changed = read(text).sections.find(({ component }) => component === section.component)
      expect(valuesOf(changed), text).toEqual(comparable([...Object.entries(valuesOf(section)), [key, value]]))
    }
  }
})
