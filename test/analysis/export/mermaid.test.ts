import mermaid from 'mermaid'
import { expect, test } from 'vitest'
import { toMermaid } from '../../../src/analysis/export/mermaid.ts'
import type { Snapshot } from '../../../src/analysis/export/snapshot.ts'
import { withIdleLog } from '../../support/quorum/idleLog.ts'
import { runNamed, shownRun } from './shownRun.ts'

/** The lines of a diagram that Mermaid accepts, unwrapped and with the participants' names. */
async function linesOf(snapshot: Snapshot): Promise<string[]> {
  const text = toMermaid(snapshot)
  expect(await mermaid.parse(text)).toMatchObject({ diagramType: 'sequence' })
  const names = new Map([...text.matchAll(/participant (p\d+) as (.*)/g)].map(([, id, name]) => [id, name]))
  return text
    .replaceAll('<br/>', ' ')
    .replace(/p\d+/g, (id) => `[${names.get(id)}]`)
    .trim()
    .split(/\n */)
}

const messagesIn = (lines: readonly string[]): string[] => lines.filter((line) => line.startsWith('['))

const expectedLines = {
  'two-dead-of-three': [
    '[client]-x[broker 2]: 1000 ms: SYN, retry 1 (lost)',
    'Note over [client]: 131,000 ms: The kernel gives up connecting to broker 2 (ETIMEDOUT, tcp_syn_retries=6).',
    '[broker 3]-->>[client]: 20,301 ms: Metadata response',
  ],
  'mute-broker': [
    '[client]->>[broker 1]: 4 ms: Produce, batch 0',
    'Note over [client]: 120,000 ms: Batch 0 expires after 120 s (delivery.timeout.ms=120000).',
    'Note over [client],[broker 1]: From 0 ms to 150,000 ms. Left out: “Kafka 0.9”.',
  ],
  'thousand-at-200': [
    '[controller 2]->>[controller 3]: 1000 ms: Vote, epoch 2',
    'Note over [controller 2]: 1400 ms: Controller 2 wins a majority of votes and becomes the leader in epoch 2.',
    '[controller 1]--x[controller 2]: 700 ms: Fetch response (lost)',
  ],
  'kafka-1555-case-1': [
    '[producer]->>[A]: step 1: Produce, m0',
    'Note over [A]: step 2: A crashes.',
    '[B]-->>[C]: step 5: Fetch response, m1',
  ],
  'slow-batch': [
    '[consumer 2]->>[coordinator]: 9066 ms: LeaveGroup',
    '[consumer 1]->>[coordinator]: 9282 ms: Heartbeat',
    '[coordinator]-->>[consumer 1]: 9283 ms: Heartbeat response, REBALANCE_IN_PROGRESS',
    '[consumer 1]->>[coordinator]: 9283 ms: JoinGroup',
    '[consumer 1]->>[coordinator]: 9355 ms: SyncGroup',
    '[consumer 2]->>[coordinator]: 9308 ms: ConsumerGroupHeartbeat, to leave',
  ],
}

test.each(Object.entries(expectedLines))('%s has its messages and notes in order', async (preset, expected) => {
  const snapshot = shownRun(preset, withIdleLog)
  const lines = await linesOf(snapshot)
  const positions = expected.map((line) => lines.lastIndexOf(line))
  expect(lines).toEqual(expect.arrayContaining(expected))
  expect(positions).toEqual(positions.toSorted((a, b) => a - b))
  expect((await linesOf({ ...snapshot, range: { from: 77, to: 78 } })).at(-1)).toContain('No messages in this range.')
})

test('a busy range has 60 messages, lost and delivered, and counts the others', async () => {
  // Each connection loses only one message, so it takes nine voters to lose more than 30.
  const snapshot = shownRun('five-voters', ({ world }) => {
    const nodes = [...world.nodes, ...['n6', 'n7', 'n8', 'n9'].map((name) => ({ ...world.nodes[0], name }))]
    return { world: { ...world, nodes }, view: { compared: [0, 1] } }
  })
  const { model, scenario, traces } = snapshot
  const total = [0, 1].flatMap((variant) => model.events.sequence(traces[variant], scenario, variant).messages).length
  const lines = await linesOf(snapshot)
  expect(messagesIn(lines)).toHaveLength(60)
  expect(lines.filter((line) => line.includes('-x['))).toHaveLength(30)
  expect(lines.at(-1)).toContain(`Left out: ${total - 60} messages`)
})

test('a batch has a note only if it fails', async () => {
  const text = (await linesOf(shownRun('late-answer'))).join('\n')
  expect(text).toContain('Batch 5 fails')
  expect(text).not.toContain('is acknowledged')
})

test('a producer with acks=0 gets no response', async () => {
  const lines = await linesOf({ ...shownRun('kafka-1555-case-1'), compared: [0] })
  expect(messagesIn(lines).filter((line) => line.includes('[producer]'))).toEqual([
    '[producer]->>[A]: step 1: Produce, m0',
    '[producer]->>[B]: step 4: Produce, m1',
  ])
})

test('a heartbeat is not repeated when it arrives', async () => {
  const lines = await linesOf({ ...shownRun('slow-batch'), compared: [1], range: { from: 11_000, to: 11_001 } })
  expect(messagesIn(lines)).toEqual(['[consumer 2]->>[coordinator]: 11,000 ms: ConsumerGroupHeartbeat, to join'])
})

test('a coordinator that loads the group receives no heartbeats', async () => {
  const snapshot = shownRun('slow-batch', ({ world }) => ({
    world: { ...world, faults: [{ kind: 'move coordinator', node: 0, at: 6000, until: 7000, on: true }] },
    view: { from: 6000, to: 7000 },
  }))
  expect(messagesIn(await linesOf(snapshot))).toEqual([])
})

test.each(['=1+1|<b>x</b>', 'end; #1 %%{init}%%', 'wrap: kafka:9092', '```"$$a$$" @{b}'])(
  '%s stays text',
  async (name) => {
    const snapshot = runNamed(name)
    const title = (await linesOf(snapshot)).find((line) => line.startsWith('Note')) ?? ''
    expect(title.replace(/#\d+;/g, '')).not.toMatch(/[<;#%`$]/)
    expect(title.replace(/#(\d+);/g, (_, code) => String.fromCharCode(code))).toBe(
      `Note over [client],[${name}]: ${name}`,
    )
  },
)
