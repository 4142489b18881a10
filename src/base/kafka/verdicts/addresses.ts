// The form of addresses (Utils.getHost, ClientUtils.parseAndValidateAddresses, QuorumConfig). No name is looked up.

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

const badForm: ValueError = { shape: 'address', says: 'Each address must have the form host:port.' }
const badPort: ValueError = { shape: 'address', says: `A port must be at most ${MAX_PORT}.` }

/** What Java throws for a port that is out of range. */
const uncaughtPort = (port: number): ValueError => ({
  ...badPort,
  throws: port > INT_MAX ? 'NumberFormatException' : ILLEGAL_ARGUMENT,
  keys: [],
})

/** Undefined if the address is malformed. Most releases before 4.0 ignore any text before the host. */
function portOf(judgment: Judgment, address: string): number | undefined {
  const isStrict = isSince(judgment, '4.0') || ['3.8.0', '3.8.1', '3.9.0'].includes(judgment.kafka)
  const port = (isStrict ? /^(?:[\w%.-]*:\/\/)?\[?[\w%.:-]*\]?:(\d+)$/ : /:(\d+)$/).exec(address)?.[1]
  return port === undefined ? undefined : Number(port)
}

function endpointError(judgment: Judgment, address: string, malformed: ValueError): ValueError | undefined {
  const port = portOf(judgment, address)
  if (port === undefined) return malformed
  return port > MAX_PORT ? uncaughtPort(port) : undefined
}

function voterError(judgment: Judgment, voter: string): ValueError | undefined {
  const malformed = { shape: 'address', says: 'Each voter must have the form id@host:port, with a number as its ID.' }
  const [id, address, ...rest] = voter.split('@')
  if (!address || rest.length > 0) return malformed
  if (!/^[+-]?\d+$/.test(id) || Number(id) > INT_MAX) return { ...malformed, keys: [] }
  return endpointError(judgment, address, malformed)
}

/** The first error in the voters or the bootstrap servers of a quorum. */
export function quorumAddressError(judgment: Judgment, key: string, text: string): ValueError | undefined {
  const malformed = isSince(judgment, '3.9') ? badForm : { ...badForm, keys: [] }
  return itemsOf(text)
    .map((item) => (key === VOTERS ? voterError(judgment, item) : endpointError(judgment, item, malformed)))
    .find(Boolean)
}

/** No name in .invalid resolves (RFC 6761). 0.8.2 takes all text before the port as the name. */
const isUnresolvable = (judgment: Judgment, address: string): boolean =>
  /\.invalid\.?:\d+$/i.test(address) || (!isSince(judgment, '0.9') && /[/\s;]/.test(address))

function bootstrapError(judgment: Judgment, addresses: readonly string[]): ValueError | undefined {
  if (addresses.length === 0) return { shape: 'address', says: 'Kafka requires at least 1 address.' }
  const ports = addresses.map((address) => portOf(judgment, address))
  // With a resolve timeout, the network client resolves the addresses later.
  if (numberOf(judgment, 'bootstrap.resolve.timeout.ms') > 0)
    return ports.includes(undefined)
      ? { ...badForm, exception: ['KafkaException', 'KafkaException', 'ConfigException'] }
      : undefined
  for (const port of ports) {
    if (port === undefined) return badForm
    if (port > MAX_PORT) return isSince(judgment, '0.10.1') ? badPort : uncaughtPort(port)
  }
  const unresolved = addresses.filter((address) => isUnresolvable(judgment, address)).length
  const tolerated = isSince(judgment, '0.10') ? addresses.length - 1 : 0
  return unresolved > tolerated ? { shape: 'address', says: 'Kafka cannot resolve the host name.' } : undefined
}

/** Checks the bootstrap addresses as the constructor of a client does. */
export function checkBootstrap(judgment: Judgment): void {
  const { values, definitions, unset } = judgment
  const key = values[CONTROLLERS] ? CONTROLLERS : SERVERS
  if (!isSet(judgment, key) && !unset.includes(key)) return
  if (definitions.has(CONTROLLERS) && Boolean(values[SERVERS]) === Boolean(values[CONTROLLERS])) {
    const says = `An admin client requires either ${SERVERS} or ${CONTROLLERS}, but not both.`
    reject(judgment, { shape: 'address', stage: 'constructor', involved: [SERVERS, CONTROLLERS], says })
    return
  }
  const error = bootstrapError(judgment, itemsOf(values[key]).filter(Boolean))
  if (error) reject(judgment, { stage: 'constructor', keys: [SERVERS], involved: [key], isOfValue: true, ...error })
}
