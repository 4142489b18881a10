// Checks that the first send() survives an unreachable bootstrap server.

import { formatDuration } from '../../../../base/core/text/duration.ts'
import { code, type RichText } from '../../../../base/core/text/richText.ts'
import { numberIn } from '../../../../base/kafka/verdicts/verdict.ts'
import { endOf } from '../../../../base/scenario/scenario.ts'
import { SETUP, world } from '../../../../labs/client/presets/world.ts'
import { analyzeRun } from '../../../../labs/client/results/analysis.ts'
import { findShorterSetupMs } from '../../../../labs/shared/client/clientLimits.ts'
import { hasSetting } from '../../bars/parts.ts'
import type { Check, CheckResult, Configuration, SettingChange, Setup } from '../../check.ts'
import { hasSecondServer, listedServers, serversInRun } from '../../cluster.ts'
import { settingIn } from '../../sentences.ts'
import { changeTo, runTrial } from '../../trial.ts'
import { FIRST_WITH_SETUP_TIMEOUT, wholeSecondsAbove } from './parts.ts'

/** With this seed, jitter adds almost its full 20%, and only Kafka 0.8.2 picks the unreachable server again. */
const SEED = 427
/** Long enough for the kernel to time out an attempt, in ms. */
const AFTER_KERNEL_TIMEOUT = 150_000

export const unreachableBootstrapServer = (config: Configuration): Setup => ({
  lab: 'client',
  title: `One of ${serversInRun(config) === 2 ? 'two' : 'three'} bootstrap servers is offline`,
  seed: SEED,
  until: AFTER_KERNEL_TIMEOUT,
  world: world(serversInRun(config), 1, {
    latency: config.assumed.latency,
    jitter: true,
    workload: { kind: 'busy', node: 0 },
  }),
})

/** Enough ms to time out 1 attempt and get metadata from another server. */
export function timeToMoveOn(config: Configuration): number {
  if (!hasSetting(config, SETUP)) return AFTER_KERNEL_TIMEOUT
  const setup = Math.max(0, numberIn(config, SETUP))
  // The client detects the timeout at its next poll, and then backs off.
  const backoffOf = (name: string): number =>
    Math.min(
      ...[`${name}.ms`, `${name}.max.ms`].filter((key) => hasSetting(config, key)).map((key) => numberIn(config, key)),
    )
  const delay = backoffOf('reconnect.backoff') + backoffOf('retry.backoff')
  const enough = wholeSecondsAbove(1.2 * (setup + delay) + config.assumed.handshake + 6 * config.assumed.latency)
  return Math.min(enough, AFTER_KERNEL_TIMEOUT)
}

/** A shorter setup timeout comes first, because it keeps the limit that the application chose. */
export function candidatesFor(config: Configuration, blockKey: string): readonly (readonly SettingChange[])[] {
  const longerLimit = [changeTo(blockKey, timeToMoveOn(config))]
  if (!hasSetting(config, SETUP)) return [longerLimit]
  const shorterMs = findShorterSetupMs(numberIn(config, blockKey), numberIn(config, SETUP), config.assumed.handshake)
  return shorterMs === undefined ? [longerLimit] : [[changeTo(SETUP, shorterMs)], longerLimit]
}

/** The run has several servers. A file with 1 name, or with a placeholder, may have no other to move on to. */
export const describeSingleServer = ({ given }: Configuration): string =>
  given['bootstrap.servers']?.includes(',') === false
    ? ' This applies if you list several bootstrap servers, or one host name with several addresses. If your only bootstrap server is offline, changing a timeout does not help.'
    : ''

/** Says so if the file lists more servers than the run has. */
function describeServerCount(config: Configuration): string {
  const [listed = 0, inRun] = [listedServers(config), serversInRun(config)]
  return listed > inRun ? ` The simulation uses ${inRun} of your ${listed} bootstrap servers.` : ''
}

/** With a single server, only a limit of 0 is too short. */
function withOneServer(config: Configuration, blockKey: string): CheckResult | undefined {
  if (numberIn(config, blockKey) !== 0) return undefined
  return {
    severity: 'notable',
    problem: 'send() does not wait for metadata',
    keys: [blockKey],
    sentence: ['With ', settingIn(config, blockKey), ', the first record fails even if the server is healthy.'],
    noRun: 'This follows from the values, so it needs no simulation.',
  }
}

export const bootstrapCheck: Check = {
  id: 'M18',
  title: 'send() and an offline bootstrap server',
  problem: 'send() gives up before the client tries a second bootstrap server',
  rule: 'The first send() waits up to max.block.ms for metadata. Since Kafka 0.10.2, the client tries one bootstrap server at a time. It tries the next one after the connection setup timeout (10 s by default, varied at random by up to 20%). Before Kafka 2.7, the client waits until the kernel gives up.',
  source: 'KafkaProducer.waitOnMetadata; NetworkClient.leastLoadedNode; KIP-601',
  components: ['producer'],
  javaOnly: 'produce() does not wait for metadata.',
  *examine(config) {
    const fetchKey = 'metadata.fetch.timeout.ms'
    const usesFetchKey =
      !hasSetting(config, 'max.block.ms') || (hasSetting(config, fetchKey) && fetchKey in config.given)
    const blockKey = usesFetchKey ? fetchKey : 'max.block.ms'
    if (!hasSecondServer(config)) return withOneServer(config, blockKey)
    const trial = yield* runTrial(config, {
      ...unreachableBootstrapServer(config),
      until: Math.min(2 * timeToMoveOn(config), AFTER_KERNEL_TIMEOUT),
      measure: (trace, scenario) => analyzeRun(trace, scenario, 0),
      avoids: ['blocked'],
      candidates: candidatesFor(config, blockKey),
      mayReset: true,
      upgrades: [FIRST_WITH_SETUP_TIMEOUT],
    })
    if (!trial?.before.send) return undefined
    const { scenario, before, after, fix } = trial
    // If the healthy servers fail too, the cause is another setting.
    if (before.at === undefined && before.attempts.some(({ host }) => host !== before.attempts[0].host))
      return undefined
    const { state } = trial.before.send
    const doubt = state === 'continued' ? '' : describeSingleServer(config) + describeServerCount(config)
    const sentence: RichText = [
      'If the first bootstrap server that the producer tries is offline, ',
      ...(before.at === undefined
        ? [`the producer does not get metadata within ${formatDuration(endOf(scenario))}. `]
        : [`metadata arrives after ${formatDuration(before.at)}. `]),
      'With ',
      settingIn(config, blockKey),
      ', ',
      code('send()'),
      {
        continued: ' waits long enough.',
        failed: ' returns a future with a TimeoutException.',
        blocked: ' is still blocked.',
      }[state],
      ...(numberIn(config, blockKey) === 0 ? [' The first record also fails if all servers are healthy.'] : []),
      doubt,
    ]
    return {
      severity: state === 'continued' ? 'fine' : 'risky',
      problem: state === 'blocked' ? 'send() stays blocked if one bootstrap server is offline' : undefined,
      keys: [blockKey, SETUP].filter((key) => hasSetting(config, key)),
      sentence,
      doubt: doubt.trim(),
      scenario,
      fix,
      withFix: after?.send && [
        code('send()'),
        ` gets its metadata in time, after ${formatDuration(after.send.waited)}.`,
      ],
      comparison: fix && scenario,
    }
  },
}
