// Checks addresses as each release of Kafka does: the bootstrap servers of a client, and the voters of a quorum. For
// example, `bootstrap.servers=broker1` is rejected because it has no port. No name is looked up.
//
// Kafka  Utils.getHost, ClientUtils.parseAndValidateAddresses, QuorumConfig

import { INT_MAX } from '../settings/numberLimits.ts'
import {
  ILLEGAL_ARGUMENT,
  isSet,
  isSince,
  itemsOf,
  type Judgment,
  numberOf,
  reject,
  type ValueError,
} from './judgment.ts'

export const VOTERS = 'controller.quorum.voters'
const SERVERS = 'bootstrap.servers'
const CONTROLLERS = 'bootstrap.controllers'
const MAX_PORT = 65_535

const BAD_FORM: ValueError = { shape: 'address', says: 'Each address must have the form host:port.' }
const BAD_PORT: ValueError = { shape: 'address', says: `A port must be at most ${MAX_PORT}.` }
const BAD_VOTER: ValueError = {
  shape: 'address',
  says: 'Each voter must have the form id@host:port, with a number as its ID.',
}

/** Matches a whole address, such as `broker1:9092`, `SSL://broker1:9093` or `[::1]:9092`. The group is the port. */
const WHOLE_ADDRESS = /^(?:[\w%.-]*:\/\/)?\[?[\w%.:-]*\]?:(\d+)$/
/** Matches the `:9092` at the end of any text. */
const PORT_AT_END = /:(\d+)$/

/** Checks the bootstrap addresses as the constructor of a client does, and adds a rejection if they are invalid. */
export function checkBootstrap(judgment: Judgment): void {
  const { values, definitions, unset } = judgment
  const hasServers = Boolean(values[SERVERS])
  const hasControllers = Boolean(values[CONTROLLERS])
  const key = hasControllers ? CONTROLLERS : SERVERS
  // A configuration can be a fragment of a file, so a key that it lacks may be set elsewhere. Nothing is checked then.
  // Only the keys in `unset` are known to be missing.
  const mayBeSetElsewhere = !isSet(judgment, key) && !unset.includes(key)
  if (mayBeSetElsewhere) return

  const hasBothOrNeither = hasServers === hasControllers
  // Only an admin client of a recent release has bootstrap.controllers.
  if (definitions.has(CONTROLLERS) && hasBothOrNeither) {
    const says = `An admin client requires either ${SERVERS} or ${CONTROLLERS}, but not both.`
    reject(judgment, { shape: 'address', stage: 'constructor', involved: [SERVERS, CONTROLLERS], says })
    return
  }
  const addresses = itemsOf(values[key]).filter((address) => address !== '')
  const error = findBootstrapError(judgment, addresses)
  // Kafka's message names bootstrap.servers for either key. `isOfValue` puts the key in front of our sentence.
  if (error) reject(judgment, { stage: 'constructor', keys: [SERVERS], involved: [key], isOfValue: true, ...error })
}

function findBootstrapError(judgment: Judgment, addresses: readonly string[]): ValueError | undefined {
  if (addresses.length === 0) return { shape: 'address', says: 'Kafka requires at least one address.' }
  const ports = addresses.map((address) => parsePort(judgment, address))

  // With a resolve timeout, the network client resolves the addresses later. Only their form is checked now.
  if (numberOf(judgment, 'bootstrap.resolve.timeout.ms') > 0) {
    if (!ports.includes(undefined)) return undefined
    // `exception` is the whole chain of causes, from the outermost one.
    return { ...BAD_FORM, exception: ['KafkaException', 'KafkaException', 'ConfigException'] }
  }

  for (const port of ports) {
    if (port === undefined) return BAD_FORM
    if (port > MAX_PORT) return isSince(judgment, '0.10.1') ? BAD_PORT : uncaughtPortError(port)
  }

  // Since 0.10, one address that resolves is enough.
  const unresolvedCount = addresses.filter((address) => isUnresolvable(judgment, address)).length
  const isRejected = isSince(judgment, '0.10') ? unresolvedCount === addresses.length : unresolvedCount > 0
  return isRejected ? { shape: 'address', says: 'Kafka cannot resolve the host name.' } : undefined
}

function isUnresolvable(judgment: Judgment, address: string): boolean {
  // A name such as `broker.invalid` never resolves (RFC 6761).
  if (/\.invalid\.?:\d+$/i.test(address)) return true
  // 0.8.2 takes all text before the port as the name, even with a slash, a space or a semicolon.
  return !isSince(judgment, '0.9') && /[/\s;]/.test(address)
}

/** Returns the first error in the voters or the bootstrap servers of a quorum. `key` says which of them `text` has. */
export function findQuorumAddressError(judgment: Judgment, key: string, text: string): ValueError | undefined {
  // Before 3.9, Kafka's message does not name the setting.
  const errorIfMalformed = isSince(judgment, '3.9') ? BAD_FORM : { ...BAD_FORM, keys: [] }
  for (const item of itemsOf(text)) {
    const error = key === VOTERS ? findVoterError(judgment, item) : findAddressError(judgment, item, errorIfMalformed)
    if (error) return error
  }
  return undefined
}

/** Checks a voter such as `1@controller1:9093`. */
function findVoterError(judgment: Judgment, voter: string): ValueError | undefined {
  const [id, address, ...extraParts] = voter.split('@')
  if (!address || extraParts.length > 0) return BAD_VOTER
  const isValidId = /^[+-]?\d+$/.test(id) && Number(id) <= INT_MAX
  if (!isValidId) return { ...BAD_VOTER, keys: [] }
  return findAddressError(judgment, address, BAD_VOTER)
}

function findAddressError(judgment: Judgment, address: string, errorIfMalformed: ValueError): ValueError | undefined {
  const port = parsePort(judgment, address)
  if (port === undefined) return errorIfMalformed
  return port > MAX_PORT ? uncaughtPortError(port) : undefined
}

/** Returns the port, or undefined if the address is malformed. Most releases before 4.0 ignore any text before the host. */
function parsePort(judgment: Judgment, address: string): number | undefined {
  const isStrict = isSince(judgment, '4.0') || ['3.8.0', '3.8.1', '3.9.0'].includes(judgment.kafka)
  const pattern = isStrict ? WHOLE_ADDRESS : PORT_AT_END
  const match = pattern.exec(address)
  return match ? Number(match[1]) : undefined
}

/** Returns what Java itself throws for a port that is out of range, where Kafka does not catch that. */
function uncaughtPortError(port: number): ValueError {
  return { ...BAD_PORT, throws: port > INT_MAX ? 'NumberFormatException' : ILLEGAL_ARGUMENT, keys: [] }
}
