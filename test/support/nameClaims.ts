// Checks the name of a variant, or a phrase for it, against its values. The product never reads a name, so only tests can
// notice that an example has not declared a value that its names state.

import { releaseName } from '../../src/base/kafka/releases.ts'
import { effectiveSettings } from '../../src/base/kafka/settings/effective.ts'
import { settingKeys } from '../../src/base/kafka/settings/form.ts'
import { componentOf } from '../../src/base/scenario/labs.ts'
import type { Scenario } from '../../src/base/scenario/scenario.ts'
import { seedOf, worldOf } from '../../src/base/scenario/variantWorld.ts'

/** The settings that a duration can stand for, by the words after it: `2 s fetch timeout`. */
const durationKeys = {
  'fetch timeout': ['controller.quorum.fetch.timeout.ms'],
  'request timeout': ['request.timeout.ms', 'controller.quorum.request.timeout.ms'],
  'setup timeout': ['socket.connection.setup.timeout.ms', 'connections.setup.timeout.ms'],
  'session timeout': ['session.timeout.ms', 'broker.session.timeout.ms', 'group.consumer.session.timeout.ms'],
  'consumer timeout': ['consumer.request.timeout.ms'],
  'poll interval': ['max.poll.interval.ms'],
  'initial delay': ['group.initial.rebalance.delay.ms'],
  'retry backoff': ['retry.backoff.ms', 'controller.quorum.retry.backoff.ms'],
  backoff: ['reconnect.backoff.ms'],
  timeout: ['controller.quorum.fetch.timeout.ms', 'socket.connection.setup.timeout.ms'],
}

/** Returns the parts of `text` that are false of the variant. With `strict`, a number that cannot be checked is false too. */
export function listFalseClaims(scenario: Scenario, index: number, text: string, { strict = false } = {}): string[] {
  const parts = text.replace(/^(with|in) /, '').split(/, | \(|(?<!\()\)| with | without | and | on |[“”]/)
  const claims = parts.map((part) => part.replace(/^(a|an|the) /, ''))
  return claims.filter((claim) => {
    const hasValue = /[\d=]/.test(claim) && !/(draft|lost|cut|cut off)$|^(Linux|Java) /.test(claim)
    return !(isTrue(scenario, index, claim) ?? !(strict && hasValue))
  })
}

/** Returns undefined for words that it does not know. */
function isTrue(scenario: Scenario, index: number, claim: string): boolean | undefined {
  const variant = scenario.variants[index]
  const { workload, latency, kernel, faults } = worldOf(scenario, index)
  const read = (key: string) => effectiveSettings(variant, componentOf(workload))(key)?.toString()
  const [, amount, unit] = /([\d.]+) (m?s)\b/.exec(claim) ?? []
  const ms = String(Math.round(Number(amount) * (unit === 's' ? 1000 : 1)))
  const words = amount ? claim.replace(`${amount} ${unit}`, '').trim() : claim.replace(/\d[\d.]*/, '#')
  const number = /\d[\d.]*/.exec(claim)?.[0]
  const isClassic = read('group.protocol') !== 'consumer'
  const isCooperative = read('partition.assignment.strategy') === 'CooperativeStickyAssignor'

  const [key, value] = claim.split('=')
  if (key === 'acks')
    return (read('acks') ?? read('request.required.acks')).replace('-1', 'all') === value.replace('-1', 'all')
  if (key === 'tcp_rto_max_ms') return String(kernel.rtoMax) === value
  if (value && settingKeys.includes(key)) return read(key) === value
  // A maximum below the setup timeout takes its place.
  const maxSetupMs = read('socket.connection.setup.timeout.max.ms')
  const isCapped = Number(maxSetupMs) < Number(read('socket.connection.setup.timeout.ms'))
  if (words === 'setup timeout' && isCapped && maxSetupMs === ms) return true
  if (amount && words in durationKeys) return durationKeys[words].some((each) => read(each) === ms)
  return {
    'Kafka #': `${releaseName(variant.kafka)}.`.startsWith(`${claim}.`),
    'random seed #': String(seedOf(scenario, index)) === number,
    latency: amount && String(latency) === ms,
    'return path': String(latency) === ms,
    pause: amount && faults.some(({ on, kind, at, until }) => on && kind === 'pause' && String(until - at) === ms),
    'backoff up to': read('reconnect.backoff.max.ms') === ms,
    'heartbeats every': isClassic && read('heartbeat.interval.ms') === ms,
    'auto-commit every': read('enable.auto.commit') !== 'false' && read('auto.commit.interval.ms') === ms,
    'commitSync()': read('enable.auto.commit') === 'false',
    '# SYN retries': String(kernel.synRetries) === number,
    'min ISR #': read('min.insync.replicas') === number,
    'max lag #': read('replica.lag.max.messages') === number,
    ELR: read('eligible.leader.replicas.version') === '1',
    'no ELR': read('eligible.leader.replicas.version') !== '1',
    'clean election': read('unclean.leader.election.enable') === 'false',
    'unclean election': read('unclean.leader.election.enable') !== 'false',
    'idempotence on': read('enable.idempotence') === 'true',
    'idempotence off': read('enable.idempotence') !== 'true',
    'eager rebalancing': isClassic && !isCooperative,
    'cooperative rebalancing': isClassic && isCooperative,
    'consumer protocol': !isClassic,
  }[words]
}
