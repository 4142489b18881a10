import { expect, test } from 'vitest'
import { comparedIn } from '../../src/app/state/results.ts'
import { appState } from '../../src/app/state/state.ts'
import { seek, selectEvent, selectedEvent } from '../../src/app/state/view/view.ts'
import { letterOf } from '../../src/base/core/text/letter.ts'
import { kinds } from '../../src/base/core/trace/eventKinds.ts'
import { kindOf, timeOf } from '../../src/base/core/trace/trace.ts'
import { STEP_MS } from '../../src/simulation/replication/input/world.ts'
import { openLab, shown } from '../support/page.ts'
import { presetScenario } from '../support/run.ts'

/** The kind and time of the event that a preset selects initially. */
function opensOn(id: string): [string | undefined, number] | undefined {
  openLab(presetScenario(id))
  const place = selectedEvent(appState())
  const trace = place && appState().run?.traces[place.variant]
  return place && trace && [kinds[kindOf(trace, place.event)]?.name, timeOf(trace, place.event)]
}

test.each<[string, string, string, number]>([
  ['the request that never gets a response', 'mute-broker', 'SEND', 2],
  ['the record that expires unsent', 'delivery-budget', 'CALLBACK', 5001],
  ['the record that fails when the leader changes', 'leader-moves', 'CALLBACK', 10_100],
  ['the first send() that blocks on a full buffer', 'buffer-full', 'AWAITS_MEMORY', 1100],
  ['the duplicate write', 'duplicates', 'APPENDED', 5002],
])('a run opens on %s', (_, id, kind, at) => {
  expect(opensOn(id)).toEqual([kind, at])
})

/** The variant, step and kind of the event that a replication preset selects initially. */
function partitionOpensOn(id: string): string {
  const [kind, at = 0] = opensOn(id) ?? []
  return `${letterOf(selectedEvent(appState())?.variant ?? -1)} ${at / STEP_MS} ${kind}`
}

// biome-ignore format: a case is one line.
test.each<[id: string, opens: string]>([
  ['kafka-1555-case-1', 'B 3 ACKED_LOST'],
  ['kafka-1555-case-2', 'A 5 ACKED_LOST'],
  ['kafka-1555-case-3-1', 'A 8 STAYS_OUT'],
  ['kafka-1555-case-3-2', 'B 6 ACKED_LOST'],
  ['one-message-behind', 'A 7 ACKED_LOST'],
  ['kafka-1555-two-failures', 'B 9 ACKED_LOST'],
  ['acks-three-two-crashes', 'A 9 ACKED_LOST'],
  ['min-isr-rejects', 'B 8 ACKED_LOST'],
  ['min-isr-is-not-enough', 'B 8 ACKED_LOST'],
  ['not-enough-after-append', 'B 3 FAILED_AFTER_APPEND'],
  ['unclean-election', 'C 5 ACKED_LOST'],
  ['kip-101-two-crashes', 'C 9 ACKED_LOST'],
  ['preferred-leader-move', 'C 8 ACKED_LOST'],
  ['rejoins-below-commit', 'C 10 ACKED_LOST'],
  ['kip-279-fast-failover', 'A 14 ACKED_LOST'],
  ['stale-watermark-join', 'A 10 ACKED_LOST'],
  ['last-replica-standing', 'C 9 ACKED_LOST'],
  ['eligible-leader-replicas', 'C 4 WRITES_BLOCKED'],
  ['rolling-crashes', 'B 7 WRITES_BLOCKED'],
  ['elr-tolerance', 'B 10 ACKED_LOST'],
  ['unclean-two-failures', 'A 10 ACKED_LOST'],
  ['zombie-leader', 'B 10 ACKED_LOST'],
])('%s opens on %s, in a compared variant', (id, opens) => {
  expect(partitionOpensOn(id)).toBe(opens)
  expect(comparedIn(shown())).toContain(selectedEvent(appState())?.variant)
})

/** The variant, step and kind of the event shown when the cursor moves to `step` from `variant`. */
function selectedAt(id: string, variant: number, step: number): string {
  opensOn(id)
  selectEvent(variant, 0)
  seek(step * STEP_MS)
  const place = selectedEvent(appState())
  const trace = place && appState().run?.traces[place.variant]
  if (!place || !trace) return 'nothing'
  return `${letterOf(place.variant)} ${timeOf(trace, place.event) / STEP_MS} ${kinds[kindOf(trace, place.event)]?.name}`
}

// biome-ignore format: a case is one line.
test.each<[string, string, number, number, string]>([
  ['the most important event of a step', 'kip-101-two-crashes', 1, 8, 'B 8 LOG_CUT'],
  ['the current variant if it has an event', 'kip-101-two-crashes', 3, 8, 'D 8 ELECTED'],
  ['another variant if the current one has no event', 'eligible-leader-replicas', 0, 6, 'D 6 IN_SYNC'],
  ['the loss of a step', 'kip-101-two-crashes', 1, 9, 'B 9 ACKED_LOST'],
  ['the last event after the last step', 'kip-101-two-crashes', 1, 10, 'B 9 ACKED_LOST'],
])('stepping selects %s', (_, id, variant, step, expected) => expect(selectedAt(id, variant, step)).toBe(expected))
