// What the check needs to know of a list of addresses, before its host names are dropped.

import type { Entry } from './types.ts'

/** `localhost:9092`, `192.0.2.10:9092` or `[::1]:9092`. Any other name can stand for several servers. */
const ONE_SERVER = /^\s*(\w+:\/\/)?(localhost|(\d{1,3}\.){3}\d{1,3}|\[[\da-f:.]+\]):\d+[\s,]*$/i
/** Port 0 is any free port. An IPv6 address may share its port with one of IPv4 (KIP-797), so it does not match. */
const LISTENER = /^[\w-]+:\/\/[\w.-]*:([1-9]\d*)$/
/** Kafka's pattern for a listener has no slash in the host. Other signs can belong to a template, which is filled in first. */
const PATH_IN_HOST = /^[\w-]+:\/\/[\w.-]*\/[\w./-]*:\d+$/

export function addressesIn(key: string, value = ''): Entry['addresses'] {
  if (key === 'bootstrap.servers') return ONE_SERVER.test(value) ? 'one server' : undefined
  if (/^(advertised\.)?listeners$/.test(key) && value.split(',').some((each) => PATH_IN_HOST.test(each.trim())))
    return 'path in host'
  const ports = key === 'listeners' ? value.split(',').flatMap((each) => LISTENER.exec(each.trim())?.[1] ?? []) : []
  return new Set(ports).size < ports.length ? 'shared port' : undefined
}
