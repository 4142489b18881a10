// The input and output of `npm run check`.

import { expect, test } from 'vitest'
import { parseCheckCommand } from '../../../src/entry/cli/check/options.ts'
import { formatErrorAt, formatReport } from '../../../src/entry/cli/check/report.ts'
import { PartitionCheck } from '../../../src/labs/replication/promises/search.ts'

const reading = (line: string) => parseCheckCommand(line.split(' '))

function answer(line: string): string {
  const asked = reading(line)
  if (!('order' in asked)) throw new Error(asked.join(' '))
  const check = new PartitionCheck(asked.order)
  while (!check.advance(1_000));
  return formatReport(asked.order, check.partition, check.result())
}

test('omitted options use the release defaults and the bounds of the history class', () => {
  expect(reading('--variant kafka-0.8.2 --history H2a --slow-drops 1')).toMatchObject({
    order: {
      question: {
        config: {
          acks: 1,
          'min.insync.replicas': 1,
          'unclean.leader.election.enable': true,
          'replica.lag.max.messages': 4000,
        },
        order: 'ABC',
        bounds: { records: 2, crashes: 3, downAtOnce: 2, restarts: true, slowDrops: 1 },
      },
      properties: ['ackedLoss'],
    },
  })
})

test.each([
  ['--acks all', '--kafka is required. Use a release such as 3.9.'],
  [
    '--variant kafka-99',
    "--variant must be one of kafka-0.8.1, kafka-0.8.2, kafka-0.9, kafka-kip101, kafka-2.1, kafka-3.7, kafka-4.0-elr, 0.8.1, 0.8.2, 0.9, 0.10, 0.11, 1.0, 1.1, 2.1, 2.2, 2.3, 2.4, 2.5, 2.6, 2.7, 2.8, 3.0, 3.1, 3.2, 3.3, 3.4, 3.5, 3.6, 3.7, 3.8, 3.9, 4.0, 4.1, 4.2, 4.3, 4.4, not 'kafka-99'.",
  ],
  ['--variant kafka-2.1 --acks 0 --acks 1', '--acks is given twice.'],
  ['--variant kafka-2.1 --acks some', "--acks must be an integer, not 'some'."],
  [
    '--variant kafka-2.1 --acks 2',
    'config.acks: Since Kafka 0.9, a broker rejects acks=2 with INVALID_REQUIRED_ACKS (21). Use -1, 0 or 1.',
  ],
  [
    '--variant kafka-0.8.1 --min-isr 2',
    'config.min.insync.replicas: min.insync.replicas was added in Kafka 0.8.2. Use 1.',
  ],
  [
    '--variant kafka-0.8.1 --unclean off',
    'config.unclean.leader.election.enable: Unclean election cannot be disabled before Kafka 0.8.2. Use true.',
  ],
  [
    '--variant kafka-0.9 --lag-max 4000',
    'config.replica.lag.max.messages: replica.lag.max.messages was removed in Kafka 0.9. Leave it out.',
  ],
  ['--variant kafka-2.1 --records 7', 'bounds.records: 7 is out of range. Use 1 to 6.'],
  [
    '--variant kafka-2.1 --crashes 10 --moves 6',
    'bounds.crashes: Each crash and each preferred leader election can start an epoch. The limit is 15 epochs. Allow fewer crashes or elections.',
  ],
  ['--variant kafka-2.1 --states 0', '--states must be between 1 and 50000000.'],
])('%s is rejected with a message', (line, what) => expect(reading(line)).toContain(what))

test('all errors are reported together', () => expect(reading('--variant x --down 0.5 --restarts yes')).toHaveLength(3))

test('a counterexample has one sentence per step', () => {
  expect(answer('--variant kafka-0.8.1 --acks all --lag-max 0')).toBe(
    `kafka-0.8.1, request.required.acks=-1, replica.lag.max.messages=0, assignment order ABC
Bounds: 1 crash, 1 broker down at a time, no restarts, 2 records
Violated: an acknowledged record is lost. The shortest counterexample has 5 steps:
  1  produce a record           A appends m0. The record has offset 0 and leader epoch 0.
  2  remove lagging follower B  B lags by 1 record, more than replica.lag.max.messages=0. The ISR is now [A, C].
  3  remove lagging follower C  C lags by 1 record, more than replica.lag.max.messages=0. The ISR is now [A]. The high watermark of A advances from 0 to 1. m0 is acknowledged.
  4  crash A                    A crashes. Its high watermark on disk is 1.
  5  mark A as failed           The controller marks A as failed. B becomes the leader with an empty log. The leader epoch is 1. The ISR is now [B]. The acknowledged record m0 is lost because the new leader B lacks it.
359 states, 657 transitions, depth 5
`,
  )
})

test('a property that holds is reported with its bounds', () => {
  expect(answer('--variant kafka-4.0-elr --min-isr 2 --slow-drops 2')).toContain(
    'Holds within these bounds: no acknowledged record is lost, and writes are never blocked.\n5854 states',
  )
})

test('accepts --option=value, and a release in place of its behavior group', () => {
  const config = { acks: 1, 'min.insync.replicas': 2, 'unclean.leader.election.enable': false }
  expect(reading('--variant=0.11 --min-isr=2')).toMatchObject({
    order: { question: { variant: 'kafka-kip101', config } },
  })
  expect(reading('--variant 3.6')).toMatchObject({
    order: { question: { variant: 'kafka-2.1', config: { acks: -1 } } },
  })
  expect(reading('--variant 1.1')).toMatchObject({ order: { question: { knobs: { lastInSync: 'stays' } } } })
})

test('accepts min.insync.replicas above the replica count, as Kafka does', () => {
  expect(answer('--variant 2.1 --acks all --min-isr 4 --history H1')).toContain('Violated: writes are blocked')
})

test('with acks=0 a record is sent but not acknowledged', () => {
  const text = answer('--variant kafka-0.8.1')
  expect(text).toContain('kafka-0.8.1, request.required.acks=0, replica.lag.max.messages=4000')
  expect(text).toContain('Violated: a record that was sent is lost.')
  expect(text).not.toContain('acknowledged')
})

test('the last step reports a visible record that is lost', () => {
  const text = answer('--variant 2.1 --acks all --min-isr 2 --unclean on --history H1 --slow-drops 2 --require visible')
  expect(text).toMatch(/A consumer may have read m0, but the new leader \w lacks it\.\n\d/)
})

test('an undecided search reports how far it got', () => {
  expect(answer('--variant kafka-2.1 --acks all --states 100')).toContain(
    'Undecided: the search reached its state limit. There is no violation in schedules of up to 4 steps',
  )
})

test('a violation in the initial state has no steps', () => {
  expect(answer('--variant kafka-0.8.1 --acks 4')).toContain(
    `Violated: writes are blocked. This is the initial state.
  Writes are blocked because too few replicas remain for acks=4.`,
  )
})

test('a search that stops immediately covers only the initial state', () => {
  expect(answer('--variant kafka-2.1 --acks all --states 1')).toContain(
    'Undecided: the search reached its state limit. There is no violation at the start.',
  )
})

test('an error position is marked in its own line', () => {
  expect(formatErrorAt('p\nf B\n xx\nd A', 7, 'No step.')).toBe('No step.\n   xx\n   ^')
  expect(formatErrorAt('p; xx', 3, 'No step.')).toBe('No step.\n  p; xx\n     ^')
})
