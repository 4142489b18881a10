// Files that are given one after another, and the changes that a review copies.

import { isDeepStrictEqual } from 'node:util'
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { appliedOf, applyValueChanges } from '../../../src/analysis/results/applied.ts'
import { openOf } from '../../../src/base/scenario/edit/openSettings.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { decode, encode } from '../../../src/base/scenario/link/link.ts'
import { writeCopiedChanges } from '../../../src/tools/review/copiedChanges.ts'
import { exampleOf } from '../../../src/tools/review/example.ts'
import { addFiles, PASTED, removeFile } from '../../../src/tools/review/filesInUse.ts'
import { withConfigurations } from '../../../src/tools/review/labs/failover/configurations.ts'
import { review } from '../../../src/tools/review/labs/failover/system.ts'
import { ownProposalOf, withProposal } from '../../../src/tools/review/proposal.ts'
import { sampledRuns } from '../../support/sample.ts'
import '../../../src/labs/failover/lab.ts'

const example = () => ({ system: exampleOf(review), inUse: undefined })
const paste = ({ system, inUse }, text: string) => addFiles(system, inUse, [{ name: PASTED, text }], withConfigurations)
const valueIn = ({ system }, id: string) => inputOf(system, id).get(system, 0)

const SETTINGS = {
  producer: ['acks=1', 'delivery.timeout.ms=5000', 'retries=0', 'linger.ms=20', 'max.block.ms=1000', 'batch.size=x'],
  consumer: ['session.timeout.ms=10000', 'max.poll.records=50', 'enable.auto.commit=false', 'max.poll.interval.ms=9'],
  broker: ['min.insync.replicas=2', 'default.replication.factor=2', 'num.partitions=4', 'replica.lag.time.max.ms=9000'],
}
const toMap = (lines: string[], indent: string) => lines.map((line) => indent + line.replace('=', ': ')).join('\n')
const asProperties = (component, lines) => [`# ${component}`, ...lines].join('\n')
const asSpring = (component, lines) =>
  `spring:\n  kafka:\n    ${component}:\n      properties:\n${toMap(lines, '        ')}`
const asPython = (component, lines) => {
  const client = component === 'producer' ? 'Producer' : 'Consumer'
  const entries = lines.map((line) => `    "${line.replace('=', '": "')}",`).join('\n')
  return `from confluent_kafka import ${client}\nclient = ${client}({\n    "bootstrap.servers": "a:9092",\n${entries}\n})`
}
const fileOf = (component: string) =>
  fc
    .tuple(
      fc.constantFrom(...(component === 'broker' ? [asProperties] : [asProperties, asSpring, asPython])),
      fc.subarray(SETTINGS[component], { minLength: 1 }),
    )
    .map(([write, lines]) => write(component, lines))
const components = fc.shuffledSubarray(Object.keys(SETTINGS), { minLength: 2, maxLength: 2 })
const files = components.chain(([own, other]) => fc.tuple(fileOf(other), fileOf(own), fileOf(own)))

test('a file, and then another for the same component, give the same system and remarks as the second alone', () =>
  fc.assert(
    fc.property(files, fc.boolean(), ([other, first, second], hasOther) => {
      const start = hasOther ? paste(example(), other) : example()
      const [corrected, direct] = [paste(paste(start, first), second), paste(start, second)]
      expect(corrected.system).toEqual(direct.system)
      expect([corrected.notes, corrected.problems]).toEqual([direct.notes, direct.problems])
    }),
    { numRuns: sampledRuns(150) },
  ))

test('removing the last file gives the system before it', () =>
  fc.assert(
    fc.property(files, ([other, first]) => {
      const start = paste(example(), other)
      const { system, inUse } = paste(start, first)
      expect(removeFile(system, inUse, inUse.files.at(-1), withConfigurations).system).toEqual(start.system)
    }),
    { numRuns: sampledRuns(60) },
  ))

test('a file for one client leaves the other client of an earlier file', () => {
  const both = paste(example(), '# producer\nacks=1\n# consumer\nmax.poll.records=50')
  const corrected = paste(both, '# producer\nlinger.ms=20')
  expect(['acks', 'linger.ms', 'max.poll.records'].map((id) => valueIn(corrected, id))).toEqual(['all', 20, 50])
  expect(corrected.inUse.files.map(({ components }) => components)).toEqual([['consumer'], ['producer']])
})

test('the user’s edits stay when a file is replaced', () => {
  const { system, inUse } = paste(example(), '# producer\nacks=1')
  const edited = inputOf(system, 'partitions').set(system, [0], 48)
  const corrected = paste({ system: edited, inUse }, '# producer\nlinger.ms=20')
  expect([valueIn(corrected, 'partitions'), valueIn(corrected, 'acks')]).toEqual([48, 'all'])
})

test('a corrected file also replaces the client of a link, with its rejected value', () => {
  const { system } = paste(example(), '# producer\nacks=1\ndelivery.timeout.ms=5000')
  const linked = { system: decode(encode(system)).scenario, inUse: undefined }
  expect(openOf(linked.system)).not.toEqual([])
  const corrected = paste(linked, '# producer\nlinger.ms=20')
  expect([valueIn(corrected, 'acks'), openOf(corrected.system), corrected.problems]).toEqual(['all', [], []])
})

test('a corrected file gives the same settings after a reload as before it', () =>
  fc.assert(
    fc.property(files, ([other, first, second]) => {
      const start = paste(paste(example(), other), first)
      const linked = { system: decode(encode(start.system)).scenario, inUse: undefined }
      const [reloaded, kept] = [linked, start].map((each) => paste(each, second).system.variants[0])
      // A link does not say whether a file or the user chose its library. A file that shows none is read for that library.
      const keepsLibrary = reloaded.clients !== undefined && second.startsWith('#') && first.includes('confluent_kafka')
      if (keepsLibrary && !isDeepStrictEqual(reloaded.clients, kept.clients))
        expect(reloaded.clients).toEqual(linked.system.variants[0].clients)
      else expect(reloaded.config).toEqual(kept.config)
    }),
    { numRuns: sampledRuns(150) },
  ))

test('a broker’s file without unclean elections turns them off, and a topic’s file does not', () => {
  const key = 'unclean.leader.election.enable'
  const linked = { system: paste(example(), `# broker\nnum.partitions=4\n${key}=true`).system, inUse: undefined }
  const texts = ['# broker\nnum.partitions=4', '# topic\nmin.insync.replicas=2']
  expect(texts.map((text) => valueIn(paste(linked, text), key))).toEqual(['false', 'true'])
})

test('a file drops the proposed value of a key that it changes, and says so', () => {
  const { system, inUse } = paste(example(), '# producer\ndelivery.timeout.ms=35000')
  const linger = { id: 'linger.ms', value: 20 }
  const proposed = withProposal(system, 0, [{ id: 'delivery.timeout.ms', value: 40_000 }, linger])
  const corrected = paste({ system: proposed, inUse }, '# producer\ndelivery.timeout.ms=60000')
  expect(ownProposalOf(corrected.system, 0)).toEqual([linger])
  expect(corrected.notes.at(-1)).toContain('no longer has delivery.timeout.ms=40000')
})

test('a text without settings changes nothing', () => {
  const start = example()
  const { system, inUse, problems } = paste(start, 'hello')
  expect(system).toBe(start.system)
  expect([inUse, problems.length]).toEqual([undefined, 1])
})

const CHANGES = {
  'delivery.timeout.ms': 60_000,
  retries: 2 ** 31 - 1,
  'request.timeout.ms': 20_000,
  'consumer.request.timeout.ms': 15_000,
  'session.timeout.ms': 20_000,
  'min.insync.replicas': 2,
  'replica.lag.time.max.ms': 10_000,
  'broker.session.timeout.ms': 6000,
}

test('pasting our own copied changes applies them all, and keeps the other settings', () =>
  fc.assert(
    fc.property(
      fc.constantFrom(asProperties, asSpring),
      fc.subarray(Object.keys(CHANGES), { minLength: 1 }),
      (write, ids) => {
        const withProducer = paste(example(), write('producer', ['acks=1', 'retries=0']))
        const today = paste(withProducer, write('consumer', ['max.poll.records=50']))
        const steps = ids.map((id) => ({
          id,
          input: inputOf(today.system, id),
          from: valueIn(today, id),
          to: CHANGES[id],
        }))
        const proposed = { system: applyValueChanges(today.system, 0, steps) }
        const pasted = paste(today, writeCopiedChanges(appliedOf(proposed.system, steps)))
        const allIds = [...Object.keys(CHANGES), 'acks', 'max.poll.records']
        const valuesOf = (state) => allIds.map((id) => `${id}=${valueIn(state, id)}`)
        expect(valuesOf(pasted)).toEqual(valuesOf(proposed))
      },
    ),
    { numRuns: sampledRuns(60) },
  ))

test('a setting of a link that a file takes back is named', () => {
  const { system } = paste(example(), 'process.roles=broker\nunclean.leader.election.enable=true')
  const corrected = paste(
    { system: decode(encode(system)).scenario, inUse: undefined },
    'process.roles=broker\nnum.io.threads=8',
  )
  expect(corrected.notes[0]).toMatch(/^The system no longer has unclean.leader.election.enable=true/)
})
