// Runs the claims of KIP-601 and KIP-19.

import { expect, test } from 'vitest'
import type { Claim } from '../../../src/analysis/documents/document.ts'
import { kip19 } from '../../../src/analysis/documents/kip19.ts'
import { kip601 } from '../../../src/analysis/documents/kip601.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { isTrue, NoValueError, withValues } from '../../../src/analysis/results/values.ts'
import { editedPreset } from '../../support/run.ts'

/** The verdict and the reason in the claim's preset, with these inputs changed. */
function findingOf({ preset, findings }: Claim, values = {}): string | undefined {
  const run = runScenario(editedPreset(preset, values))
  for (const { verdict, when, text, moments } of findings)
    try {
      if (when.every((each) => isTrue(each, { run, moments })))
        return `${verdict}: ${withValues(text, { run, moments })}`
    } catch (error) {
      if (!(error instanceof NoValueError)) throw error
    }
  return undefined
}

test('the claims of KIP-601', () =>
  expect(kip601.claims.map((claim) => findingOf(claim))).toMatchInlineSnapshot(`
    [
      "holds only if: Linux 3.7 to 6.4 doubles the wait for up to 6 retries, so an attempt takes 127 s here. Since Linux 6.5, the first waits do not double, and an attempt takes 131 s.",
      "holds: Kafka 2.6 waits 2 × 127 s = 254 s if it tries each offline broker once. It picks brokers at random, so the wait can also be shorter or longer.",
      "does not hold: Kafka 2.6 starts each search at a random place in the list. Here it picks an offline broker 2 times, and then a healthy broker from the same list. This run uses Linux 6.5 or later.",
      "holds: Kafka 2.6 needs metadata, but does not try another broker until the kernel gives up on the first attempt, after 127 s.",
      "shipped differently: The proposed client gives up on each offline broker after 10 s, and has its metadata after 20 s instead of 254 s.",
      "shipped differently: This producer needs one specific broker, the leader of its partition. So the proposed client never checks the timeout, and waits 131 s. Kafka 2.7 gives up sooner, because of its setup timeout.",
      "holds: The KIP leaves this case out. A producer with fresh metadata does not have to pick a broker, so it never checks the timeout. It waits 131 s for its leader, until the kernel (Linux 6.5 or later) stops retrying.",
      "holds: A connection must open within 10 s. Here the link adds 6 s each way, so the proposed client gives up on every attempt. Kafka 2.7 has its metadata after 46 s.",
      "holds: With a setup timeout of 10 s, metadata arrives after 20 s. If the setup timeout is as long as the request timeout (30 s), metadata arrives after 60 s. By then max.block.ms has expired, and the future of the record has failed.",
    ]
  `))

test('the claims of KIP-19', () =>
  expect(kip19.claims.map((claim) => findingOf(claim))).toMatchInlineSnapshot(`
    [
      "holds: The broker is offline, and Kafka 0.8.2 fails the record only when the kernel stops retrying, after 927 s.",
      "holds: close() returns after 926 s, when the kernel stops retrying. Kafka 0.8.2 has no flush() yet. If we add flush(), that call waits just as long.",
      "holds: With retries=1, the proposal sends the record again after 30 s.",
      "shipped differently: The proposal fails the record with TimeoutException after 60 s. Kafka 0.9 fails it with NetworkException.",
      "shipped differently: With the proposal, a batch that cannot be sent is still waiting when the simulation ends, although the request timeout is 30 s.",
    ]
  `))

test.each([
  [kip601.claims[1], { tcp_syn_retries: 3 }, 'does not hold'],
  [kip601.claims[4], { 'connections.setup.timeout.ms': 200_000 }, 'does not hold'],
  [kip601.claims[7], { 'connections.setup.timeout.ms': 13_000 }, 'does not hold'],
  [kip19.claims[2], { retries: 0 }, 'holds only if'],
])('other values change the verdict: %#', (claim, values, verdict) =>
  expect(findingOf(claim, values)?.split(':')[0]).toBe(verdict),
)
