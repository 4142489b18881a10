// Reads and writes the open settings of a scenario: those that can change a result, but that the run lacks.
//
// Links and files store each as a phrase in `unsimulated`, and its limit in `unsimulatedValues`. For example,
// `storage of the deployment` is `{ key: 'storage', reason: 'deployment' }`. The phrases are a released format, and only
// this file knows them. What users read is in openRules.ts.

import { MAX_UNSIMULATED } from '../declared/optional.ts'
import type { Scenario } from '../scenario.ts'

/** The stored words that follow the key, by the reason why the run lacks the setting. */
const storedWords = {
  ignored: '',
  rejected: 'with a rejected value',
  controller: 'of the controller',
  keepsPolling: 'of a framework that keeps polling',
  application: 'of the application',
  deployment: 'of the deployment',
  withoutKeys: 'for records without keys',
  staysInGroup: 'of Kafka Streams',
  shared: 'that the consumers share',
  unread: 'lines of a file',
  differs: 'of another',
  unknown: '',
} as const

export type OpenReason = keyof typeof storedWords

export type Open = {
  /** The name by which a user assumes that it has no effect. */
  readonly key: string
  readonly reason: OpenReason
  /** A limit that a run can be compared with, in the unit of the setting. */
  readonly value?: number
  /** For `differs`, the kind of process that has another value. For `unknown`, the stored words. */
  readonly detail?: string
  /** The value that a file has for the wrong process, and that process, such as `producer`. */
  readonly misplaced?: { readonly value: string; readonly owner: string }
}

/** The part of a file that could not be used. */
export const unreadLines: Open = { key: 'unread', reason: 'unread' }

/** ZooKeeper never fails in a run. With this assumption, its majority survives the loss of a zone. */
export const ZOOKEEPER_SERVERS = 'zookeeper.replicas'

/** The kernel caps a socket buffer. With this assumption, it allows any size. */
export const BUFFER_CAP = 'net.core.rmem_max'

/** With this assumption, a consumer's Fetch is large enough for its distance. */
export const CONSUMER_FETCH_KEY = 'max.partition.fetch.bytes'

/** The keys that a user can assume although they are not open, because a risk of a run names them. */
export const assumableKeys: readonly string[] = [
  ZOOKEEPER_SERVERS,
  'retries',
  'initial.broker.registration.timeout.ms',
  BUFFER_CAP,
  CONSUMER_FETCH_KEY,
]

const MISPLACED_IN = ' in '

const encode = ({ key, reason, detail }: Open): string => [key, storedWords[reason], detail].filter(Boolean).join(' ')

function decode(phrase: string): Open {
  const [key, ...words] = phrase.split(' ')
  if (words.slice(0, -1).join(' ') === storedWords.differs)
    return { key, reason: 'differs', detail: words[words.length - 1] }
  const detail = words.join(' ')
  const reason = (Object.keys(storedWords) as OpenReason[]).find((each) => storedWords[each] === detail)
  return reason && reason !== 'differs' ? { key, reason } : { key, reason: 'unknown', detail }
}

/** The stored value of a setting that is a limit, in the unit of the setting. */
export const openLimitOf = ({ unsimulatedValues = [] }: Scenario, key: string): number | undefined =>
  Number(unsimulatedValues.map((each) => each.split('=')).find(([name]) => name === key)?.[1]) || undefined

/** Reads an entry such as `min.insync.replicas=2 in producer`. */
function findMisplaced({ unsimulatedValues = [] }: Scenario, key: string): Open['misplaced'] {
  const entry = unsimulatedValues.find((each) => each.startsWith(`${key}=`) && each.includes(MISPLACED_IN))
  if (!entry) return undefined
  const [value, owner] = entry.slice(key.length + 1).split(MISPLACED_IN)
  return { value, owner }
}

function encodeValue({ key, value, misplaced }: Open): string | undefined {
  if (misplaced) return `${key}=${misplaced.value}${MISPLACED_IN}${misplaced.owner}`
  return value === undefined ? undefined : `${key}=${value}`
}

export const openOf = (scenario: Scenario): Open[] =>
  (scenario.unsimulated ?? []).map(decode).map((open) => {
    if (open.reason !== 'ignored') return open
    const misplaced = findMisplaced(scenario, open.key)
    if (misplaced) return { ...open, misplaced }
    const value = openLimitOf(scenario, open.key)
    return value ? { ...open, value } : open
  })

/** Adds open settings to those that the scenario has. */
export function withOpenSettings(scenario: Scenario, added: readonly Open[]): Scenario {
  if (added.length === 0) return scenario
  // The first value of a key counts, which is its tightest limit.
  const values = added
    .toSorted((a, b) => (a.value ?? 0) - (b.value ?? 0))
    .map(encodeValue)
    .filter((entry) => entry !== undefined)
  const joined = (first: readonly string[] = [], second: readonly string[] = []): string[] =>
    [...new Set([...first, ...second])].slice(0, MAX_UNSIMULATED)
  return {
    ...scenario,
    unsimulated: joined(scenario.unsimulated, added.map(encode)),
    ...(values.length > 0 && { unsimulatedValues: joined(values, scenario.unsimulatedValues) }),
  }
}

export function withoutOpenSettings(scenario: Scenario, settled: readonly Open[]): Scenario {
  const { unsimulated = [], ...rest } = scenario
  const phrases = settled.map(encode)
  const others = unsimulated.filter((phrase) => !phrases.includes(phrase))
  if (others.length === unsimulated.length) return scenario
  return others.length > 0 ? { ...scenario, unsimulated: others } : rest
}

/** The scenario now has a value for the key, so that is no longer missing. */
export const withValueGiven = (scenario: Scenario, key: string): Scenario =>
  withoutOpenSettings(
    scenario,
    (['ignored', 'rejected', 'controller'] as const).map((reason) => ({ key, reason })),
  )

/** Adds a key to one of the scenario's lists, or removes it. */
export function withListedKey(scenario: Scenario, list: 'assume' | 'keep', key: string, isListed: boolean): Scenario {
  const { [list]: before = [], ...rest } = scenario
  const after = [...before.filter((each) => each !== key), ...(isListed ? [key] : [])]
  return after.length > 0 ? { ...scenario, [list]: after } : rest
}
