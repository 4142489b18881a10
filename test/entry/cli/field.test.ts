// Scenario files as an operator would write them.

import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { command } from '../../support/command.ts'

const runFile = (name: string, ...options: string[]) =>
  command(['run', fileURLToPath(new URL(`field/${name}.json`, import.meta.url)), ...options])

async function reportOf(name: string, ...options: string[]) {
  const { code, stdout, stderr } = await runFile(name, '--format', 'json', ...options)
  expect(code, stderr).toBe(0)
  return { ...JSON.parse(stdout), stderr }
}

test('a quorum without a majority has no leader and no margin, in every format', async () => {
  const { variants, reason, table } = await reportOf('majority-lost')
  const { lines } = table.situations[0]
  expect(lines.find(({ measure }) => measure === 'leaderless').cells).toMatchObject([
    { text: 'never ends' },
    { text: 'never ends' },
  ])
  expect(lines.flatMap(({ cells }) => cells[1].mark ?? [])).not.toContain('better')
  expect(reason).toMatch(/needs 2 of the 3 controllers, but only one is running/)
  for (const { measures } of variants) expect(measures.leaderless).toMatchObject({ value: 25_000, unit: 'ms' })
  for (const format of ['text', 'csv'])
    expect((await runFile('majority-lost', '--format', format)).stdout).not.toMatch(/1498|ms margin|margin of \d/)
})

test('a group that is too slow falls behind', async () => {
  const { headline, reason, note, variants } = await reportOf('never-catches-up')
  expect(headline).toMatch(/^The group falls behind by 570 records per minute/)
  // The 300th record is being processed when the run ends.
  expect(reason).toContain('receives 10 records per second and 1 consumer can process only 0.50')
  expect(note).toContain('the lag keeps growing')
  expect(variants[0].settled).toBe(false)
})

test('send() waits out an outage if max.block.ms is the largest long', async () => {
  const [{ measures }] = (await reportOf('block-forever', '--quick')).variants
  expect(measures.failed.value).toBe(0)
  expect(measures.slowest.value).toBeGreaterThan(180_000)
  expect(measures.slowest.value).toBeLessThan(182_000)
})

test('a consumer ignores a setting of the broker, with a warning', async () => {
  const { variants, stderr } = await reportOf('broker-setting-in-consumer', '--quick')
  expect(Math.round(variants[0].measures.unread.value / 1000)).toBe(3)
  expect(stderr).toMatch(/group.initial.rebalance.delay.ms.*broker/s)
})

test('a slow broker serves 1 request at a time, so the last records expire', async () => {
  const { reason, variants } = await reportOf('slow-broker')
  // A real producer fails 81 records if only PRODUCE is slow. Here, API_VERSIONS also takes 1 s.
  expect(variants[0].measures.failed.value).toBe(82)
  expect(Math.round(variants[0].measures.slowest.value / 1000)).toBe(120)
  expect(reason).toMatch(/they queue up.*delivery.timeout.ms=120000/)
})

test('without a coordinator, a consumer before 2.5 stops reading, and commitSync() throws after 60 s', async () => {
  const [old, current, sync] = (await reportOf('no-coordinator', '--quick')).variants
  expect(old.measures.unread.value).toBeGreaterThanOrEqual(150_000)
  expect(old.measures.unread.value).toBeLessThanOrEqual(153_000)
  expect(current.measures.unread.value).toBe(0)
  expect(sync.measures.unread.value).toBe(60_000)
  expect((await runFile('no-coordinator')).stdout).toMatch(/throws\s+a\s+TimeoutException/)
})

const secondsOf = ({ value }: { readonly value: number }): number => Math.round(value / 1000)

test('a dropped idle connection costs 1 request timeout, or 2 with rebootstrap, unless the client closes it first', async () => {
  const { variants, reason } = await reportOf('idle-connection')
  expect([0, 1, 2].map((n) => secondsOf(variants[n].measures.slowest))).toEqual([30, 0, 60])
  expect(reason).toMatch(/drops an idle connection.*connections.max.idle.ms/)
})

test('a record for a missing topic fails after max.block.ms, with the error of the topic as its cause', async () => {
  const { variants, reason } = await reportOf('missing-topic')
  expect(secondsOf(variants[0].measures.slowest)).toBe(20)
  expect(reason).toMatch(/^The topic does not exist.*max.block.ms=20000/)
  expect((await runFile('missing-topic', '--events')).stdout).toContain(
    'Its cause is an UnknownTopicOrPartitionException',
  )
})

test('with a wrong advertised address, metadata arrives and the record expires', async () => {
  const { variants, reason } = await reportOf('wrong-advertised-address')
  const { blocked, slowest, failed } = variants[0].measures
  expect([secondsOf(blocked), secondsOf(slowest), failed.value]).toEqual([0, 120, 1])
  expect(reason).toMatch(/advertised.listeners.*delivery.timeout.ms/)
})

test('without a leader, position() and endOffsets() throw after default.api.timeout.ms', async () => {
  const { stdout } = await runFile('position-without-leader', '--quick', '--events')
  expect(stdout).toContain('A consumer calls position() and endOffsets()')
  expect(stdout).toContain('position() throws a TimeoutException after 20 s')
  expect(stdout).toContain('endOffsets() throws a TimeoutException after 20 s')
})

test('the reason names the error with which the broker rejects every attempt', async () => {
  const { variants, reason } = await reportOf('not-enough-replicas')
  expect(secondsOf(variants[0].measures.slowest)).toBe(120)
  expect(reason).toContain('rejects the record with NOT_ENOUGH_REPLICAS')
})

test('if variants try different servers first, the headline says that chance decides', async () => {
  expect((await reportOf('one-dead-server')).headline).toMatch(
    /^Gain: Failed sends: 1 in 3\d of 100 runs → 0, if broker 1 is offline\./,
  )
})

test('a leader that stops is not replaced, and the result refers to the lab that replaces it', async () => {
  const { stdout, stderr } = await runFile('leader-stops', '--quick')
  expect(stdout).toMatch(/In this lab, no other broker takes over as the leader.*Broker failover lab/s)
  expect(stderr).toMatch(/broker.session.timeout.ms.*The Broker failover lab simulates it/)
})
