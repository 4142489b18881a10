// Finds what files say beside Kafka's settings: what an application does, and how a cluster is deployed.

import type { ConfigurationFile } from '../../../../analysis/doctor/configured.ts'
import type { Open } from '../../../../base/scenario/edit/openSettings.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { failoverOf } from '../../scenario/types.ts'

const withoutComments = (text: string): string => text.replace(/^[ \t]*(#|\/\/|\/?\*).*/gm, '')

/** Each changes when or what a consumer reads. */
const behaviors: readonly (readonly [name: string, pattern: RegExp])[] = [
  ['assign', /(?<!Object)\.assign\(|@TopicPartition\b|assign-and-seek/],
  ['pause', /\.pause\(|\.nack\(/],
  ['idle-between-polls', /idle[-_]?between[-_]?polls/i],
  ['ack-mode', /ack[-_]?mode["']? ?[:=] ?["']?(?:time|count)/i],
  ['random.uuid', /group[-_.](?:instance[-_.])?id\b.{0,200}(?:\$\{random\.|randomUUID)/i],
  ['KafkaListener.properties', /@KafkaListener\([^)]{0,500}\bproperties\s*=/],
]

export const openBehaviorsIn = ({ text }: ConfigurationFile): Open[] =>
  behaviors.flatMap(([name, pattern]) =>
    pattern.test(withoutComments(text)) ? { key: name, reason: 'application' } : [],
  )

/** Each key has a row in base/scenario/openRules.ts. */
const deployments: readonly (readonly [key: string, pattern: RegExp])[] = [
  ['quotas', /\b(?:produc|consum)er_?byte_?rate|\brequest_?percentage/i],
  ['storage', /\btype: ["']?ephemeral/],
  ['zookeeper.replicas', /^ *zookeeper:\r?\n(?: .*\r?\n){0,3}? +replica(?:s|Count): [12]\b/m],
]
const RACK = /broker[._]rack["']? ?[:=] ?["']?([\w.-]+)/gi

const WITH_DEFAULT = /(?:acks|retries|[.-]ms|replicas)["']? ?[:=] ?["']?\$\{([\w.-]{1,200}):/g

/** Whether the files give a value to a placeholder of a setting, whose default the reader has taken. */
function definesPlaceholder(text: string): boolean {
  const rest = text.replace(/\$\{[^}\n]{0,200}\}/g, '')
  return Array.from(text.matchAll(WITH_DEFAULT), ([, name]) => name).some((name) =>
    [`${name}:`, `${name}=`, `name: ${name}`].some((definition) => rest.includes(definition)),
  )
}

/** What the deployment in the files has and `system` lacks. */
export function openDeploymentIn(files: readonly ConfigurationFile[], system: Scenario): Open[] {
  const text = files.map((file) => withoutComments(file.text)).join('\n')
  const racks = Array.from(text.matchAll(RACK), ([, rack]) => rack)
  const hasFewerRacks = racks.length >= system.world.nodes.length && new Set(racks).size < failoverOf(system).zones
  const keys = deployments.flatMap(([key, pattern]) => (pattern.test(text) ? key : []))
  const others = [hasFewerRacks && 'broker.rack', definesPlaceholder(text) && 'placeholders'].flatMap(
    (key) => key || [],
  )
  return [...keys, ...others].map((key) => ({
    key,
    reason: 'deployment',
  }))
}

const NEW_TOPIC =
  /\bNewTopic\([^,;]{1,200},[^,;]{1,200},\s*(?:\(short\)\s*)?(\w+)|\bTopicBuilder\b[^;]{1,500}?\.replicas\((\w+)/g

const PROVISIONING = /^provisioning:\r?\n +enabled: true\r?\n(?:(?: .*)?\r?\n){0,200}(?: .*)?/m

/** The replicas of the topics that the code or Bitnami's chart creates, as a further file. A value that is no number becomes a placeholder. */
export function topicsCreatedIn({ name, text }: ConfigurationFile): ConfigurationFile[] {
  const plain = withoutComments(text)
  const ofChart = PROVISIONING.exec(plain)?.[0].matchAll(/\breplicationFactor: (\d+)/g) ?? []
  const counts = [...plain.matchAll(NEW_TOPIC), ...ofChart].map(([, ofClass, ofBuilder]) =>
    Number(ofClass ?? ofBuilder),
  )
  const fewest = Math.min(...counts) || '$REPLICAS'
  return counts.length > 0 ? [{ name: `${name} (new topic)`, text: `# topic\nreplication.factor=${fewest}` }] : []
}
