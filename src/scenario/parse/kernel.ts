// Parses a client's kernel from untrusted input.

import { kernelDefaults } from '../../kafka/kernel/releases.ts'
import { defaultKernel, type Keepalive, type Kernel, wheelHz } from '../../kafka/kernel/types.ts'
import { type Bounds, fieldBounds } from './fields.ts'
import { integerReader, optionalField, readIfValid } from './optional.ts'
import { childPath, type Fields, type Reader } from './reader.ts'
import { parseKernelVersion } from './versions.ts'

const kernelFields = [
  'release',
  'synRetries',
  'linearTimeouts',
  'rtoMax',
  'dataRetries',
  'userTimeout',
  'keepalive',
  'wheel',
]

/** Returns undefined if the kernel is invalid. */
export function readKernel(input: unknown, path: string, reader: Reader): Kernel | undefined {
  const giveUpAfter = reader.peek(input, path, 'giveUpAfter')
  const plain = giveUpAfter !== undefined
  return readIfValid(reader, () => {
    const fields = reader.fields(input, path, plain ? ['giveUpAfter'] : kernelFields)
    if (!fields) return undefined
    return plain ? readFixedTimeoutKernel(giveUpAfter, path, reader) : readLinux(fields, path, reader)
  })
}

function readFixedTimeoutKernel(length: unknown, path: string, reader: Reader): Kernel {
  if (length === null) return { giveUpAfter: null }
  return { giveUpAfter: reader.integer(length, childPath(path, 'giveUpAfter'), fieldBounds.giveUpAfter, 1) }
}

function readLinux(fields: Fields, path: string, reader: Reader): Kernel {
  const at = (key: string) => childPath(path, key)
  const { get } = fields
  const release = reader.take(parseKernelVersion(get('release'), at('release'))) ?? defaultKernel.release
  const { hasLinear, hasRtoMax, ...defaults } = kernelDefaults(release)
  const [synRetries, linearTimeouts] = (['synRetries', 'linearTimeouts'] as const).map((key) =>
    fields.has(key) ? reader.integer(get(key), at(key), fieldBounds[key], defaults[key]) : defaults[key],
  )
  if (!hasLinear && linearTimeouts > 0)
    reader.add(
      at('linearTimeouts'),
      'tcp_syn_linear_timeouts was added in Linux 6.5.',
      'Use 0, or choose release 6.5 or later.',
    )
  if (!hasRtoMax && fields.has('rtoMax'))
    reader.add(at('rtoMax'), 'tcp_rto_max_ms was added in Linux 6.15.', 'Remove this field, or choose release 6.15.')
  const number = (key: 'rtoMax' | 'dataRetries' | 'userTimeout') =>
    optionalField(fields, path, key, integerReader(reader, fieldBounds[key]))
  return {
    release,
    synRetries,
    linearTimeouts,
    ...number('rtoMax'),
    ...number('dataRetries'),
    ...number('userTimeout'),
    ...optionalField(fields, path, 'keepalive', (value, where) => readKeepalive(value, where, reader)),
    ...optionalField(fields, path, 'wheel', (value, where) => readWheel(value, where, reader)),
  }
}

function readKeepalive(input: unknown, path: string, reader: Reader): Keepalive | undefined {
  const fields = reader.fields(input, path, ['idle', 'interval', 'probes'])
  if (!fields) return undefined
  const number = (key: string, bounds: Bounds) =>
    reader.integer(fields.get(key), childPath(path, key), bounds, bounds.min)
  return {
    idle: number('idle', fieldBounds.keepaliveIdle),
    interval: number('interval', fieldBounds.keepaliveInterval),
    probes: number('probes', fieldBounds.keepaliveProbes),
  }
}

function readWheel(
  input: unknown,
  path: string,
  reader: Reader,
): { hz: (typeof wheelHz)[number]; phase: number } | undefined {
  const fields = reader.fields(input, path, ['hz', 'phase'])
  if (!fields) return undefined
  const hz = reader.oneOf(fields.get('hz'), childPath(path, 'hz'), wheelHz)
  const phase = reader.integer(fields.get('phase'), childPath(path, 'phase'), fieldBounds.wheelPhase, 0)
  return hz && { hz, phase }
}
