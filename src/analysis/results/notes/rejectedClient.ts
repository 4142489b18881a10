// Finds the client of a variant that Kafka would not start. The simulation runs it all the same.

import { memoize } from '../../../base/core/memoize.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { usesLibrdkafka } from '../../../base/kafka/clients.ts'
import { releaseById, releaseName } from '../../../base/kafka/releases.ts'
import { declaredSetting, groupSettingsIn } from '../../../base/kafka/settings/form.ts'
import { keyUnderProtocol } from '../../../base/kafka/settings/groupProtocol.ts'
import type { Value } from '../../../base/kafka/settings/types.ts'
import { effectiveValueOf } from '../../../base/kafka/settings/validation.ts'
import type { Settings } from '../../../base/kafka/verdicts/types.ts'
import { verdictOf } from '../../../base/kafka/verdicts/verdict.ts'
import { sourcePresetOf } from '../../../base/scenario/findPreset.ts'
import { componentOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { realValueOf, requestTimeoutFor } from '../applied.ts'

export type RejectedClient = {
  /** A clause: `the consumer does not start`. */
  readonly verdict: string
  /** Sentences with Kafka's reason. */
  readonly reason: string
}

type Client = {
  readonly component: 'producer' | 'consumer' | 'admin'
  readonly given: { readonly [key: string]: Value }
}

const names = { producer: 'the producer', consumer: 'the consumer', admin: 'the admin client' }

/** The verdict is that of the configuration check. Undefined if all clients start. */
export const rejectedClientOf = (scenario: Scenario, variant: number): RejectedClient | undefined =>
  rejectedClientsOf(scenario)[variant]

export const describeRejectedClient = ({ verdict, reason }: RejectedClient): string =>
  `${capitalize(verdict)}. ${reason}`

const rejectedClientsOf = memoize((scenario: Scenario) =>
  scenario.variants.map((_, variant) => findRejectedClient(scenario, variant)),
)

function findRejectedClient(scenario: Scenario, variant: number): RejectedClient | undefined {
  const { kafka } = scenario.variants[variant]
  // A draft has no recorded definitions.
  if (releaseById(kafka)?.draft) return undefined
  for (const { component, given } of clientsOf(scenario, variant)) {
    // A scenario with a configuration that librdkafka rejects does not run at all.
    if (usesLibrdkafka(scenario.variants[variant], component === 'consumer' ? 'consumers' : 'producer')) continue
    const texts = Object.entries(given).flatMap(([key, value]) => {
      const text = realValueOf(key, value)
      return text === undefined ? [] : [[key, text]]
    })
    const [rejection] = verdictOf({
      component,
      kafka,
      given: { ...assumedFor(scenario, variant), ...Object.fromEntries(texts) },
    }).rejections
    if (rejection)
      return {
        verdict: `${names[component]} does not start`,
        reason: `${releaseName(kafka)} throws ${rejection.exception.at(-1)}: ${rejection.says}`,
      }
  }
  return rejectedSessionOf(scenario, variant)
}

/** A group alone has no input for the request timeout of its consumers. It is taken to be as long as Kafka needs. */
export function assumedFor({ world, variants }: Scenario, variant: number): Settings {
  const { kafka, config } = variants[variant]
  return componentOf(world.workload) === 'group' ? requestTimeoutFor(kafka, config.group?.['session.timeout.ms']) : {}
}

function clientsOf(scenario: Scenario, variant: number): Client[] {
  const { config } = scenario.variants[variant]
  const component = componentOf(scenario.world.workload)
  const given = config[component] ?? {}
  if (component === 'producer' || component === 'consumer' || component === 'admin') return [{ component, given }]
  const group = groupOf(scenario, variant)
  const ofProducer = Object.entries(given).filter(([key]) => !declaredSetting(key).isOfGroup)
  return [
    ...(component === 'cluster' ? [{ component: 'producer' as const, given: Object.fromEntries(ofProducer) }] : []),
    ...(group ? [{ component: 'consumer' as const, given: group }] : []),
  ]
}

/** The settings of a variant's consumers and their coordinator. Undefined if it has none. */
function groupOf({ world: { workload }, variants }: Scenario, variant: number): Client['given'] | undefined {
  const { config } = variants[variant]
  if (componentOf(workload) === 'group') return config.group ?? {}
  return 'consumers' in workload && workload.consumers ? groupSettingsIn(config) : undefined
}

const SESSION_KEY = 'session.timeout.ms'
const MIN_SESSION_KEY = 'group.min.session.timeout.ms'
const MAX_SESSION_KEY = 'group.max.session.timeout.ms'

/**
 * Returns the rejection of a session timeout outside the broker's limits (GroupCoordinator.handleJoinGroup). The consumer
 * starts, and its first poll() throws.
 */
function rejectedSessionOf(scenario: Scenario, variant: number): RejectedClient | undefined {
  const group = groupOf(scenario, variant)
  if (!group || keyUnderProtocol(SESSION_KEY, group) !== SESSION_KEY) return undefined
  // An early preset has the short session of a recording, whose broker allowed it.
  const presetSessions = sourcePresetOf(scenario)?.scenario.variants.map(({ config }) => config.group?.[SESSION_KEY])
  if (SESSION_KEY in group && presetSessions?.includes(group[SESSION_KEY])) return undefined

  const { kafka } = scenario.variants[variant]
  const getMs = (key: string): number => Number(effectiveValueOf({ kafka, config: { group } }, key, 'group')?.value)
  const sessionMs = getMs(SESSION_KEY)
  const isTooShort = sessionMs < getMs(MIN_SESSION_KEY)
  const isTooLong = sessionMs > getMs(MAX_SESSION_KEY)
  if (!isTooShort && !isTooLong) return undefined
  const limitKey = isTooShort ? MIN_SESSION_KEY : MAX_SESSION_KEY
  // The run itself shows the rejection if the scenario sets the limit.
  if (limitKey in group) return undefined
  return {
    verdict: 'the consumer cannot join its group',
    reason: `A broker with ${limitKey}=${getMs(limitKey)} rejects ${SESSION_KEY}=${sessionMs} with INVALID_SESSION_TIMEOUT.`,
  }
}
