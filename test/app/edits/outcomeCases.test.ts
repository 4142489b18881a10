// Comparisons whose answer needs more than one outcome, or more than one run. Each case has what the runs of the user's own
// situation say: the headline of the drawn run, the line below its explanation, the gain and the cost, and the table.

import { expect, test } from 'vitest'
import { headlineText } from '../../../src/analysis/answer/headline.ts'
import { headlineOf } from '../../../src/analysis/answer/lead.ts'
import { formatVerdictText, listVerdictLines } from '../../../src/analysis/answer/words.ts'
import { normalizeSpaces } from '../../../src/analysis/export/transcript.ts'
import { findOrdinaryNote, findUrgentNote, textsOf } from '../../../src/analysis/results/notes/note.ts'
import { notesOf } from '../../../src/analysis/results/notes/notes.ts'
import { edit } from '../../../src/app/state/edits.ts'
import { appState } from '../../../src/app/state/state.ts'
import { visibleRange } from '../../../src/app/state/view/view.ts'
import { addFault } from '../../../src/base/scenario/edit/edit.ts'
import { formatOwnTable, ownAnswerOf } from '../../support/ownSituation.ts'
import { withProposal } from '../../support/proposals.ts'
import { settleTable } from './outcomeLaws.ts'
import { readScreen } from './screen.ts'
import { openLinked, openNew } from './session.ts'

function answerOf({ compared }): string {
  const run = settleTable()
  const notes = notesOf(run, compared)
  const note = findUrgentNote(notes) ?? findOrdinaryNote(notes)
  const answer = ownAnswerOf(run, compared)
  const lines = [
    headlineText(headlineOf(run, compared)),
    ...textsOf(note ? [note] : []),
    ...listVerdictLines(answer)
      .filter(({ side }) => side?.kind !== 'testing')
      .map((line) => `${line.label}: ${formatVerdictText(line)}`),
    answer.caption,
    formatOwnTable(answer),
    ...answer.values.map(({ key, texts }) => [key, ...texts].join(' | ')),
    ...answer.remarks,
  ]
  return normalizeSpaces(lines.join('\n'))
}

const answerTo = async (link: string): Promise<string> => answerOf(await openLinked(link))

test('an upgrade that ends unnecessary elections does not look worse', async () =>
  expect(
    await answerTo(
      '#c1.e.return.1&title=My+controllers&until=auto&nodes=5&latency=1&f1=cut-link,3,2000-12000&variants=2&v1.name=Today&v2.kafka=4.1&v2.name=Proposal&preset=new&question=timeouts,fetch,election.b8065fb8',
    ),
  ).toMatchInlineSnapshot(`
    "The quorum has no leader for 1 s today, and always has a leader with the proposal
    Gain: No working leader: 1 s → none, if controller 3 is cut off for 10 s
    Typical results of 50 runs.
    Outcome | Today | Proposal
    No working leader | 1 s (1 ms to 1.6 s) | none, better
    Elections | 7 (6 to 9) | 0, better
    Kafka release | Kafka 3.7 | Kafka 4.1"
  `))

test('an upgrade lists the default that decides an outcome', async () =>
  expect(
    await answerTo(
      '#c1.e.broker-dies.1&title=My+cluster&partitions=3&rate=5&consumers=3&firstBroker=1&f1=black-hole,1,10000&variants=2&v1.kafka=2.8&v1.name=Today&v2.kafka=4.1&v2.name=Proposal&preset=new&question=unread,broker-session,request&v1.min.insync.replicas=.3d20dbe0',
    ),
  ).toMatchInlineSnapshot(`
    "The log has 4 records out of order today, but none with the proposal
    In 1 of 23 runs, the group processes 1 record twice with the proposal.
    Gain: Out of order: 4 → 0, if the leader goes offline
    Typical results of 23 runs.
    Outcome | Today | Proposal
    Writes stop | 30 s (1 of 3 partitions wait) | 30 s (3 of 3 partitions wait)
    Out of order | 4 (4 to 5) | 0, better
    Processed twice | 5 (up to 53) | 1 in 1 of 23 runs, better
    Kafka release | Kafka 2.8 | Kafka 4.1
    Cluster mode | ZooKeeper | KRaft
    acks | 1 | all
    enable.idempotence | false | true
    session.timeout.ms | 10000 | 45000"
  `))

test('a lucky run does not hide the usual wait', async () =>
  expect(
    await answerTo(
      '#c1.e.librdkafka.1&title=My+cluster&until=auto&partitions=3&rate=5&consumers=2&firstBroker=1&f1=black-hole,1,10000&v1.kafka=4.1&v1.name=Today&v2.kafka=4.1&v2.name=Proposal&preset=new&question=outage,broker-session,request&v1.min.insync.replicas=&v2.min.insync.replicas=.99d36db3',
    ),
  ).toMatchInlineSnapshot(`
    "Writes stop for 30 s today, and for 61 s with the proposal
    Cost: Writes stop for 30 s → 61 s, if the leader goes offline
    Typical results of 27 runs.
    Outcome | Today | Proposal
    Writes stop | 30 s | 61 s, worse (33 to 61 s)
    Processed twice | 0 | 153, worse (0 to 169)
    Producer client | Java 4.1 | librdkafka 2.16
    Consumer client | Java 4.1 | librdkafka 2.16
    request.timeout.ms / socket.timeout.ms | 30000 | 60000"
  `))

test('a lucky run of today does not hide the gain of a proposal', async () =>
  expect(
    await answerTo(
      '#c1.z.zZhNCsJADIWvIq7r0gsILgVBPYAyXYgFZcCFQu_ul5eI_RnQhYK7oZ1JSpO8fJm-HFm7MrLqCNLqNkHn4UzNqQPdme6vKPO_6k55_Pq-crAeiv0HwtGXizdlVC6LTrhoaETMmyjfnutLA7wbIDpr5rQ0YrYuGvSZ0-Z4dzeaJhzmnChJmT1jyS4eBfwGTAdzqcnRXk--B7tmWFgz508JFhYuMFLsUk1uzwlTo6pQUxSjvvKVcBxy8o3KaLuQ4CKi9wI3xdJY665ErPkLV5jxCmEZJF6YtmIyH88JVohEUIzptIXbJwKJUp0wOcT5ypN9RkYbNFUBslWV6gYoIcZt-wA.c2b87c54',
    ),
  ).toMatchInlineSnapshot(`
    "Writes stop for 60 s today, and for 10 s with the proposal
    Gain: Writes stop for 60 s → 10 s, if the leader goes offline
    Typical results of 13 runs.
    Outcome | Today | Proposal
    Writes stop | 60 s (33 to 61 s) | 10 s, better (10 to 11 s)
    socket.timeout.ms | 60000 | 10000
    message.timeout.ms | 300000 | 30000"
  `))

test('a group that falls behind in both variants says so', async () =>
  expect(
    await answerTo(
      '#c1.e.my-crash.1&title=My+consumer+group&partitions=9&rate=50&timePerRecord=50&variants=2&v1.kafka=3.9&v1.name=Today&v2.kafka=3.9&v2.name=Proposal&v2.clients.consumers=librdkafka&v2.session.timeout.ms=6000&preset=new&range=1811,64713&question=unread,session,poll.9e54399b',
    ),
  ).toMatchInlineSnapshot(`
      "Reading stops for 46 s today, and for 7.6 s with the proposal
      The result is still not final after 35 min: the lag keeps growing.
      Gain: Reading stops for 46 s → 6.5 s, if consumer 2 is killed
      Typical results of 11 runs.
      Outcome | Today | Proposal
      Lag growth per minute | 600 | 600
      Reading stops | 46 s (44 to 46 s) | 6.5 s, better (4.1 to 9 s)
      Other consumers stop | 1.1 s (up to 2.3 s) | 904 ms (up to 1.8 s)
      Processed twice | 39 (up to 81) | 34 (up to 80)
      Consumer client | Java 3.9 | librdkafka 2.16
      session.timeout.ms | 45000 | 6000
      partition.assignment.strategy | RangeAssignor | range,roundrobin"
    `))

const EQUAL_BY_LUCK =
  '#c1.e.enough.2&faults=4&f2=stop,1,0-1200&f3=shut-down,3,560&f4=cut-link,2,0-370&preset=enough&range=0,2040&question=elections,fetch,request&was=enough.2.60d51c02'

test('variants of an example that are equal only by luck differ in the table', async () =>
  expect(await answerTo(EQUAL_BY_LUCK)).toMatchInlineSnapshot(`
    "In both variants, the quorum holds 1 election
    The quorum has no leader for 1.4 s with Kafka 3.9.1, and for 1.8 s with Kafka 4.4.
    Typical results of 100 runs.
    Outcome | Kafka 3.9.1 | Kafka 4.4
    No working leader | 2.5 s (at least 6 s in 1 of 100 runs) | 3.2 s, worse (1.8 s to over 4.1 s)
    Elections | 2 (1 to 4) | 1, better"
  `))

test('static membership shows its gain and its cost', async () =>
  expect(
    await answerTo(
      '#c1.e.restart.2&title=My+consumer+group&until=auto&nodes=3&partitions=4&f1.downtime=35000&v1.name=Today&v2.name=Proposal&preset=new.edf0b0d5',
    ),
  ).toMatchInlineSnapshot(`
      "Reading stops for 2.2 s today, and for 35 s with the proposal
      The simulation gives each consumer its own group.instance.id. Real consumers that share the same ID force each other out of the group.
      Gain: Other consumers stop: 1 s (up to 2.7 s) → none, if the consumers restart one by one (35 s down, 10 s gap)
      Cost: Reading stops for 2.1 s → 35 s, if the consumers restart one by one (35 s down, 10 s gap)
      Typical results of 100 runs.
      Outcome | Today | Proposal
      Reading stops | 2.1 s (167 ms to 3 s) | 35 s, worse
      Other consumers stop | 1 s (up to 2.7 s) | none, better
      Rebalances | 6 | 0, better
      group.instance.id | none | per-consumer"
    `))

test('a count that depends on the moment of a crash has its range', async () =>
  expect(
    await answerTo('#c1.e.my-crash.2&title=My+consumer+group&partitions=4&preset=new&range=0,60000.55d3f678'),
  ).toMatchInlineSnapshot(`
  "Reading stops for 47 s
  Typical results of 100 runs.
  Outcome | Kafka 4.4
  Reading stops | 46 s (43 to 48 s)
  Processed twice | 27 (up to 100)"
`))

test('a slow batch that the drawn run misses has its usual effect', async () =>
  expect(
    await answerTo(
      '#c1.e.my-crash.1&title=My+consumer+group&seed=29&nodes=5&partitions=4&rate=3&f1=slow-batch,1,16914&preset=new&range=0,360000&question=unread,session,poll.c4892965',
    ),
  ).toMatchInlineSnapshot(`
    "Reading stops for 303 s
    One of the 5 consumers has no partition.
    Typical results of 100 runs.
    Outcome | Kafka 4.4
    Reading stops | 302 s (0 to 303 s)
    Other consumers stop | 1.5 s (0 to 2.9 s)
    Processed twice | 2 (0 to 4)"
  `))

test('a new cluster without a fault is about its writes', async () =>
  expect(answerOf(await openNew('failover'))).toMatchInlineSnapshot(`
    "Writes do not stop
    Nothing fails yet. Add a fault to see what it does.
    Typical results of 100 runs.
    Outcome | Kafka 4.4
    Writes stop | none"
  `))

test('a rolling restart is about its pause, and the picture has all three restarts', async () => {
  await openNew('failover')
  edit((scenario) => addFault(scenario, { kind: 'rolling restart', node: 0, at: 10_000, on: true }))
  expect(answerOf(readScreen())).toMatchInlineSnapshot(`
    "Writes stop for 934 ms
    Typical results of 50 runs.
    Outcome | Kafka 4.4
    Writes stop | 934 ms (0 to 1.1 s)"
  `)
  expect(visibleRange(appState()).to).toBeGreaterThan(45_000)
})

// biome-ignore format: a case is one line.
test.each([
  [0, /^The client waits 10 s for metadata\n.* With Kafka’s random order, the result is 6 ms to 12 s/],
  [1, /^The client waits 6 ms for metadata\nIn 3\d of 100 runs with Kafka’s random order, the client waits 10 s/],
])('a client that starts has its short and its long wait, whichever broker is offline: %i', async (node, expected) => {
  await openNew('client')
  edit((scenario) => addFault(scenario, { kind: 'black hole', node, at: 0, on: true }))
  expect(answerOf(readScreen())).toMatch(expected)
})

test('a comparison with a forced order has the gain that the random order shows', async () => {
  await openNew('client')
  edit((scenario) => addFault(scenario, { kind: 'black hole', node: 1, at: 0, on: true }))
  edit((scenario) => withProposal(scenario, { 'socket.connection.setup.timeout.ms': 2000 }))
  expect(answerOf(readScreen())).toMatch(/\nGain: .*\nMetadata wait [^\n]*better/s)
})
