import { act, waitFor } from '@testing-library/react'
import { expect, test, vi } from 'vitest'
import { searchGroups } from '../../src/app/presets/search.ts'
import { usePanels } from '../../src/app/state/panels.ts'
import { showPicture } from '../../src/app/state/view/view.ts'
import { settingKeys } from '../../src/base/kafka/settings/form.ts'
import { allPresets } from '../../src/base/scenario/findPreset.ts'
import { currentScenario, openLab, pages } from '../support/page.ts'
import { sampledInputs } from '../support/sample.ts'
import { openPage } from '../support/wholePage.tsx'

const search = (query: string, lab = 'client') => searchGroups(query, lab, pages).flatMap(({ entries }) => entries)
const firstLink = (query: string, lab?: string): string | undefined => {
  const first = search(query, lab).find(
    ({ heading }) => !['Your error', 'How the timeouts fit together', 'Choose a timeout'].includes(heading),
  )
  return allPresets().find(({ title }) => title === first?.title)?.link
}

// biome-ignore format: a case is one line.
test.each([
  ['frozen', 'broker down'],
  ['librdkafka', 'Python'],
  ['librdkafka', 'Go'],
  ['librdkafka', '.NET'],
  ['librdkafka', 'confluent'],
  ['no-response', 'my producer hangs'],
  ['slow-poll', 'slow consumer'],
  ['broker-roll', 'rolling restart'],
  ['linger', 'linger.ms'],
  ['linger', 'linger.ms=5'],
  ['boundary', 'request.timeout.ms = 45000'],
  ['delivery', 'delivery.timeout.ms=300000'],
  ['retries', 'retries=7'],
  ['block', 'max.block.ms'],
  ['memory', 'buffer.memory'],
  ['twice', 'enable.idempotence=false'],
  ['min-isr', 'min.insync.replicas=3'],
  ['min-isr', 'min.insync.replicas=2'],
  ['k1555-r2', 'acks=all'],
  ['k1555-2', 'acks=2'],
  ['syn', 'net.ipv4.tcp_syn_retries=3'],
  ['memory', 'linger.ms=5 batch.size=65536 buffer.memory=1000 compression.type=lz4'],
  ['class', 'NetworkException'],
  ['moves', 'org.apache.kafka.common.errors.NotLeaderOrFollowerException'],
  ['appended', 'NotEnoughReplicasAfterAppendException'],
  ['memory', 'BufferExh'],
  ['kip101', 'KIP-101'],
  ['elr', 'kip 966'],
  ['broker-gc', 'gc pause'],
  ['twice', 'duplicate records'],
  ['idle', 'NAT'],
  ['idle', 'NAT drops idle connections after 350 s'],
  ['idle', 'idle connection dropped by NAT'],
  ['retries', 'why do my records time out?'],
  ['two-dead', 'org.apache.kafka.common.errors.TimeoutException: Topic orders not present in metadata after 5000 ms.'],
  ['retries', 'org.apache.kafka.common.errors.TimeoutException: Expiring 37 record(s) for payments-12:120001 ms has passed since batch creation'],
  ['linger', 'Expiring 4 record(s) for clicks-0: 30024 ms has passed since batch creation plus linger time'],
  ['two-dead', '[2024-03-01 10:15:02,113] WARN [Producer clientId=app-1] Connection to node -1 (kafka/10.0.0.7:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)'],
  ['two-dead', 'INFO [Producer clientId=app-1] Disconnecting from node 4 due to socket connection setup timeout. The timeout value is 9312 ms.'],
  ['boundary', 'INFO [Producer clientId=app-1] Disconnecting from node 4 due to request timeout.'],
  ['rolling', 'INFO [Producer clientId=app-1] Node 7 disconnected.'],
  ['late', 'Cancelled in-flight METADATA request with correlation id 81 due to node 2 being disconnected (elapsed time since creation: 30001ms, elapsed time since send: 30001ms, request timeout: 30000ms)'],
  ['moves', 'Got error produce response with correlation id 52 on topic-partition orders-3, retrying (9 attempts left). Error: NOT_LEADER_OR_FOLLOWER'],
  ['retries', 'Got error produce response with correlation id 52 on topic-partition orders-3, retrying (9 attempts left). Error: NETWORK_EXCEPTION'],
  ['min-isr', 'Got error produce response with correlation id 52 on topic-partition orders-3, retrying (9 attempts left). Error: NOT_ENOUGH_REPLICAS'],
  ['linger', 'Error while fetching metadata with correlation id 39 : {orders=LEADER_NOT_AVAILABLE}'],
  ['fail', 'Caused by: java.net.ConnectException: Connection refused'],
  ['memory', 'Failed to allocate 16384 bytes within the configured max blocking time 60000 ms. Total memory: 33554432 bytes.'],
  ['admin', 'TimeoutException: Call(callName=createTopics, deadlineMs=1709288102113, tries=1) timed out at 1709288102114 after 1 attempt(s)'],
  ['enough', 'INFO [RaftManager id=3002] Become candidate due to fetch timeout (org.apache.kafka.raft.KafkaRaftClient)'],
  ['cutoff', 'INFO [RaftManager id=1] Did not receive fetch request from the majority of the voters within 3000ms. Current fetched voters are [].'],
  ['k1555-32', 'INFO [Partition orders-3 broker=1] Shrinking ISR from 1,2,3 to 1. Leader: (highWatermark: 812, endOffset: 820).'],
  ['min-isr', 'NotEnoughReplicasException: The size of the current ISR Set(1) is insufficient to satisfy the min.isr requirement of 2 for partition orders-0'],
])('%s is the first match for: %s', (link, query) => expect(firstLink(query)).toBe(link))

test.each([
  ['what each release promises', 'What each release promises'],
  ['running timers', 'Cluster'],
  ['state machine', 'State machine'],
  ['random seeds', 'Results'],
  ['the counterexample search', 'What each release promises'],
  ['what is modeled', 'What is modeled'],
])('"%s" finds its section first, once, from every lab', (query, section) => {
  for (const lab of ['client', 'requests', 'quorum', 'replication'])
    expect(search(query, lab).findLastIndex(({ title }) => title === section)).toBe(0)
})

test('every preset is the first match for its title', () => {
  for (const { title, link } of sampledInputs(allPresets())) expect(firstLink(title)).toBe(link)
})

test('every setting has a match', () => {
  const keys = settingKeys
  expect(keys.filter((key) => search(`${key}=1`).length === 0)).toEqual([])
})

test('among equal matches, the current lab comes first', () => {
  expect(firstLink('split brain', 'quorum')).toBe('oneway')
  expect(firstLink('split brain', 'replication')).toBe('zombie')
})

test.each(['zebra', '(*', 'ERROR Could not parse the schema of topic orders'])('"%s" has no match', (query) =>
  expect(search(query)).toEqual([]),
)

test('a section of another lab opens in that lab', async () => {
  openLab()
  search('what each release promises')[0].open()
  await vi.waitFor(() => expect(usePanels.getState().sections).toEqual(['promises']))
  expect(currentScenario().lab).toBe('replication')
})

test.each([
  ['my consumers rebalance all the time', /rebalanc/i],
  ['request.timeout.ms delivery.timeout.ms max.block.ms', /record|send\(\)|timeout/i],
  ['outage', /unreachable|crash|down|drop/i],
  ['region', /far apart/],
  ['WAN', /WAN/],
])('"%s" finds the nearest scenarios or examples', (query, title) =>
  expect(
    search(query)
      .slice(0, 3)
      .map((entry) => entry.title)
      .join(),
  ).toMatch(title),
)

test('an error of Kafka leads to its diagnosis first', () =>
  expect(search('TimeoutException: Topic orders not present in metadata after 5000 ms.')[0].heading).toBe('Your error'))

test.each([
  'NAT drops idle connections after 350 s',
  'rolling restart of six brokers with acks all',
  'gc pause on the leader makes my producer fail',
  'slow consumer in kubernetes gets removed',
])('more words never remove the best hit: %s', (query) => {
  const words = query.split(' ')
  const [best] = search(words.slice(0, 2).join(' '))
  for (let count = 3; count <= words.length; count++)
    expect(search(words.slice(0, count).join(' ')).map(({ title }) => title)).toContain(best.title)
})

test('"state machine" leaves the sweep and focuses the state machines', async () => {
  await openPage()
  act(() => showPicture('sweep'))
  await act(async () => search('state machine')[0].open())
  await waitFor(() => expect(document.querySelector('.state-machines')).toHaveFocus())
})

test.each([
  ['KIP-1236', 'KIP-1236, claim by claim'],
  ['kip 19', 'KIP-19, claim by claim'],
  ['1555', 'KAFKA-1555, claim by claim'],
  ['KAFKA-1555 case 2', 'KAFKA-1555 case 2:'],
  ['case 3.1', 'KAFKA-1555 case 3.1:'],
])('"%s" finds "%s" first', (query, title) => expect(search(query)[0].title).toContain(title))

test('"cross region" finds the examples with zones and with distant controllers', () => {
  const titles = search('cross region').map(({ title }) => title)
  const ids = allPresets()
    .filter(({ title }) => titles.includes(title))
    .map(({ id }) => id)
  expect(ids).toEqual(expect.arrayContaining(['zone-fails', 'far-apart']))
})
