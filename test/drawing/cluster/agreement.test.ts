// The headline, the cards, the fault's sentence and the state machine of a running system agree with each other.

import { describe, expect, test } from 'vitest'
import { headlineText } from '../../../src/analysis/answer/headline.ts'
import { actingMachine } from '../../../src/analysis/results/shownMachine.ts'
import { arrayOf } from '../../../src/base/core/arrays.ts'
import { memoizeByValue } from '../../../src/base/core/memoize.ts'
import { addFault } from '../../../src/base/scenario/edit/edit.ts'
import { faultKindOf } from '../../../src/base/scenario/faultFields.ts'
import { listFaultSubjects } from '../../../src/base/scenario/faultSubjects.ts'
import { presetOf } from '../../../src/base/scenario/findPreset.ts'
import { describeNode } from '../../../src/drawing/cluster/describe.ts'
import { writeLiveHeadline } from '../../../src/drawing/cluster/live/headline.ts'
import { createClusterStateReader } from '../../../src/drawing/cluster/state.ts'
import { longest } from '../../../src/drawing/cluster/words.ts'
import { clusterIn } from '../../support/cardLaws.ts'
import { runOf } from '../../support/run.ts'

const FAULT_AT = 3900
const instants = arrayOf(110, (n) => FAULT_AT + 4 * n * n)

/** What is shown at some instants after each usual fault of each process. */
const screensOf = memoizeByValue((id) => {
  const base = presetOf(id).scenario
  const faults = listFaultSubjects(base)
    .filter((subject) => /[12]$/.test(subject.id))
    .flatMap(({ fields, kinds }) => kinds.map((kind) => ({ kind, node: 0, ...fields, at: FAULT_AT, on: true })))
    .filter(({ kind }) => faultKindOf(base, kind).usual)
  expect(faults.length).toBeGreaterThan(0)
  return faults.flatMap((fault) => {
    const scenario = addFault({ ...base, variants: base.variants.slice(-1), until: 60_000 }, fault)
    const [run, cluster] = [runOf(scenario), clusterIn(scenario)]
    const stateAt = createClusterStateReader(cluster)
    return instants.map((at) => {
      const headline = writeLiveHeadline([{ name: id, activities: cluster.activities }], at)
      const timer = cluster.activities.map((each) => each.stateAt(at).wait).find(Boolean)?.timer
      const { nodes } = stateAt(at, {})
      return {
        ...{ at, cluster, nodes, timer, kind: fault.kind, label: faultKindOf(base, fault.kind).label },
        answer: `${headlineText(headline)}. ${headline.details}`,
        cards: nodes.map((node) => describeNode(node, at)).join('\n'),
        machine: actingMachine(run, 0, at, timer).title,
      }
    })
  })
})

describe.each(['break-producer', 'break-cluster', 'break-quorum', 'break-group'])('%s', (id) => {
  test('a card names a fault with a word of its sentence', () => {
    const wrong = screensOf(id).flatMap(({ nodes, label }) =>
      nodes
        .map(({ card }) => longest(card.fault).replace('frozen', 'freezes'))
        .filter((words) => words && !words.match(/\b\w{3,4}/g).some((stem) => label.includes(stem)))
        .map((words) => `${label}: ${words}`),
    )
    expect([...new Set(wrong)]).toEqual([])
  })

  test('the state machine is that of a party to the awaited timer', () => {
    for (const { timer, machine } of screensOf(id).filter(({ timer }) => timer?.peer || timer?.id === 'poll')) {
      const { node, peer } = timer
      expect(
        /session|lag/.test(timer.id)
          ? [peer]
          : [node, peer, `connection to ${peer}`, `${node}’s connection to ${peer}`],
        timer.id,
      ).toContain(machine)
    }
  })
})

describe('a broker that cannot fetch', () => {
  const screens = () => screensOf('break-cluster').filter(({ kind }) => kind === 'cut replication')

  test('has a calm session', () => expect(screens().flatMap(({ nodes }) => nodes[1].strong).length).toBe(0))

  test('leaves the ISR when its leader says', () => {
    const said = screens().flatMap(({ nodes, at }) =>
      nodes.flatMap((shown) => {
        const [, peer, seconds] = /removes (broker \d) at (\d+) s/.exec(describeNode(shown, at)) ?? []
        if (!peer) return []
        const isrsAt = (ms) => shown.node.cardAt(seconds * 1000 + ms).facts.filter((isr) => isr.includes(peer)).length
        return isrsAt(-600) > isrsAt(700)
      }),
    )
    expect([...new Set(said)]).toEqual([true])
  })
})

test.each(['break-cluster', 'break-group'])('%s: an expiry is unnoticed only while its period runs', (id) => {
  for (const { at, cards, cluster, nodes } of screensOf(id)) {
    const late = cluster.runningAt(at).filter(({ deadline, isInterval }) => deadline < at && !isInterval)
    const rows = nodes.flatMap(({ card }) => card.sections.flatMap((section) => section.rows))
    const isShown = rows.some(({ running }) =>
      late.some((each) => each.id === running?.id && each.deadline === running.deadline),
    )
    expect(cards.includes('not noticed yet'), cards).toBe(isShown)
  }
})

test('the headline of a group counts each partition that no card reads', () => {
  for (const { nodes, answer } of screensOf('break-group').filter(({ kind }) => /close|crash|batch/.test(kind))) {
    const chips = nodes.slice(1).flatMap(({ card }) => card.sections[0].rows[0].chips)
    const unread = 6 - chips.filter(({ tone }) => tone === 'healthy').length
    if (unread > 0) expect(answer).toContain(unread < 6 ? `Reads of ${unread} of 6` : 'Reads have')
    if (unread > 0) expect(answer.includes('up to'), answer).toBe(unread > 2)
  }
})

test('the reason of an election names each voter that asks for votes', () => {
  for (const { nodes, answer } of screensOf('break-quorum').filter(({ timer }) => timer))
    for (const { node, card } of nodes)
      if (!card.fault && /Candidate|Prospective/.test(card.status))
        expect(answer).toMatch(new RegExp(`controllers? (\\d and )?${node.name.at(-1)}`, 'i'))
})
