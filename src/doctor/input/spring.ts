// Spring Boot's `spring.kafka.*` properties (KafkaProperties).

import { unitOfSetting } from '../../core/text/typedNumber.ts'
import { componentIn, isChecked, keyNamed, squash } from './keys.ts'
import type { AddNote, Pair } from './pair.ts'

const RENAMED = new Map([
  ['fetchminsize', 'fetch.min.bytes'],
  ['transactionidprefix', 'transactional.id'],
])

/** Spring Boot's own names for checked settings. */
const SHORT_NAMES: { readonly [component: string]: string } = {
  clients: 'bootstrap-servers',
  admin: '',
  producer: 'acks batch-size bootstrap-servers buffer-memory compression-type retries transaction-id-prefix',
  consumer: `auto-commit-interval auto-offset-reset bootstrap-servers enable-auto-commit fetch-max-wait fetch-min-size
    group-id heartbeat-interval isolation-level max-poll-interval max-poll-records`,
}
const UNCHECKED_NAMES =
  /^(ssl|security|jaas|listener|template|retrytopic|clientid|(key|value)(de)?serializer|failfast|autocreate|modifytopic|closetimeout|operationtimeout)/

const FACTORS: { readonly [unit: string]: { readonly [suffix: string]: number } } = {
  ms: { ns: 1e-6, us: 1e-3, ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 },
  bytes: { b: 1, kb: 1024, mb: 1_048_576, gb: 1_073_741_824 },
}

/** Converts a Duration to ms, a DataSize to bytes, and an enum constant to Kafka's word. */
function converted(key: string, value: string): string {
  const text = value.trim().toLowerCase()
  if (key === 'isolation.level') return text.replace('-', '_')
  const factors = FACTORS[unitOfSetting(key)]
  if (!factors || !/^(-?\d{1,12}[a-z]{1,2}|pt([\d.]{1,12}[hms]){1,3})$/.test(text)) return value
  const terms = [...text.matchAll(/(-?[\d.]+)([a-z]+)/g)]
  const total = terms.reduce((sum, [, amount, suffix]) => sum + Number(amount) * factors[suffix], 0)
  return Number.isNaN(total) ? value : String(Math.round(total))
}

export const isSpringKey = (key: string): boolean => key.startsWith('spring.kafka.')

/** Whether a key limits its document to a profile. */
export const isProfileKey = (key: string): boolean => /^spring\.(profiles|config\.activate\.on-?profile)$/i.test(key)

/** The Kafka setting that a property stands for. Undefined if Spring Boot passes on none that is checked. */
export function fromSpring(pair: Pair, note: AddNote): Pair | undefined {
  const path = pair.key.replace(/\[\d+\]$|\]/g, '').replace(/\.?\[/g, '.')
  const [, client = '', passedOn, name] =
    /^spring\.kafka\.(?:(producer|consumer|admin)\.)?(properties\.)?(.*)/s.exec(path) ?? []
  const component = componentIn(client) ?? 'clients'
  const format =
    pair.format === 'yaml' || pair.format === 'properties' ? (`spring-${pair.format}` as const) : pair.format
  const placed: Pair = { ...pair, component, format, priority: (client ? 2 : 0) + (passedOn ? 1 : 0) }
  if (passedOn) return name.startsWith('spring.') ? undefined : { ...placed, key: name }
  const short = squash(name)
  const key = RENAMED.get(short) ?? keyNamed(name) ?? ''
  if (isChecked(key) && squash(SHORT_NAMES[component]).split(/\s+/).includes(short)) {
    // An empty number is bound as null, which leaves the setting unset.
    if (pair.value === '' && /(retries|size|memory|interval|wait|records)$/.test(short)) return undefined
    return {
      ...placed,
      key,
      value: pair.value && converted(key, pair.value),
      writtenValue: pair.writtenValue ?? pair.value,
    }
  }
  const advice = key && ` Write spring.kafka.${client && `${client}.`}properties.${key}.`
  if (short.startsWith('streams')) note(pair.line, 'Settings of Kafka Streams are not checked.')
  else if (pair.value !== '' && !UNCHECKED_NAMES.test(short))
    note(pair.line, `Spring Boot does not pass this property to Kafka.${advice}`)
  return undefined
}
