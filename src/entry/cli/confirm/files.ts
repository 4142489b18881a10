// The files of a real cluster: its configuration before the run, and its logs afterwards.

import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { join } from 'node:path'
import { brokerProcess, controllerProcess, type JavaProperties, type RealPlan } from './plan.ts'

const CONTROLLER_ID = 100

/** A real check of the preferred leaders would come at another time than the simulated one. The rest keeps the servers small. */
const SERVER: JavaProperties = {
  'auto.leader.rebalance.enable': false,
  'auto.create.topics.enable': false,
  'controller.listener.names': 'CONTROLLER',
  'listener.security.protocol.map': 'PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT',
  // A broker that keeps trying stands in for the supervisor that the simulation assumes.
  'initial.broker.registration.timeout.ms': 600_000,
  'offsets.topic.num.partitions': 1,
  'offsets.topic.replication.factor': 1,
  'num.io.threads': 4,
  'num.network.threads': 1,
  'log.cleaner.dedupe.buffer.size': 2 ** 21,
  'log.index.size.max.bytes': 2 ** 20,
}

async function freeAddresses(count: number): Promise<string[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'))
  await Promise.all(servers.map((server) => once(server, 'listening')))
  // Only a server on a pipe has another kind of address.
  const ports = servers.map((server) => (server.address() as AddressInfo).port)
  await Promise.all(servers.map((server) => once(server.close(), 'close')))
  return ports.map((port) => `127.0.0.1:${port}`)
}

/** Returns the names of the servers, with the active controller first, and the arguments of StorageTool for each controller. */
export async function writeConfiguration(
  folder: string,
  plan: RealPlan,
): Promise<{ servers: string[]; formats: string[][] }> {
  const write = (name: string, properties: JavaProperties): void =>
    writeFileSync(
      join(folder, `${name}.properties`),
      Object.entries(properties)
        .map(([key, value]) => `${key}=${value}\n`)
        .join(''),
    )
  const { count, active, areCombined } = plan.controllers
  const brokers = await freeAddresses(plan.workload.brokers + count)
  const combined = areCombined ? plan.workload.brokers : 0
  const controllers = brokers.splice(0, count).map((address, n) => ({
    address,
    id: n < combined ? n : CONTROLLER_ID + n,
    name: n < combined ? brokerProcess(n) : controllerProcess(n),
  }))
  // An ID that starts with a hyphen would be taken for an option.
  const cluster = randomBytes(16).fill(1, 0, 1).toString('base64url')
  const nodes = [controllers[active], ...controllers, ...brokers.map((_, id) => ({ id, name: brokerProcess(id) }))]
  const servers = new Map(nodes.map(({ name, id }) => [name, id]))
  for (const [name, id] of servers) {
    const [broker, controller] = [brokers.at(id), controllers.find((each) => each.id === id)]
    write(name, {
      ...SERVER,
      ...plan.server,
      ...(!controller && plan.brokerOnly),
      ...(broker && { 'advertised.listeners': `PLAINTEXT://${broker}` }),
      ...(broker && plan.racks && { 'broker.rack': plan.racks[id] }),
      listeners: [broker && `PLAINTEXT://${broker}`, controller && `CONTROLLER://${controller.address}`]
        .filter(Boolean)
        .join(),
      'process.roles': [broker && 'broker', controller && 'controller'].filter(Boolean).join(),
      'controller.quorum.voters': controllers.map((each) => `${each.id}@${each.address}`).join(),
      'node.id': id,
      'log.dirs': name,
    })
    mkdirSync(join(folder, name))
    if (!controller) write(`${name}/meta`, { version: 1, 'cluster.id': cluster, 'node.id': id })
  }
  const address = { 'bootstrap.servers': brokers.join() }
  write('address', address)
  write('producer', { ...plan.producer, ...address })
  write('consumer', { ...plan.consumer, ...address })
  write('topic', plan.topic)
  write('workload', plan.workload)
  const features = Object.entries(plan.features).flatMap(([key, value]) => ['--feature', `${key}=${value}`])
  return {
    servers: [...servers.keys()],
    formats: controllers.map(({ name }) => ['format', '-t', cluster, '-c', `${name}.properties`, ...features]),
  }
}

/**
 * The ids of the records in the log of a partition's last leader: the longest of the highest leader epoch. A consumer
 * could not read it while the partition is offline, or above the high watermark. Writer.java does not compress.
 */
export function storedRecords(folder: string, brokers: number, partition: number): string[] {
  const replicas = Array.from({ length: brokers }, (_, id) => join(folder, brokerProcess(id), `records-${partition}`))
  const logs = replicas.filter(existsSync).map((replica) => {
    const read = (ending: string): string =>
      readdirSync(replica)
        .filter((name) => name.endsWith(ending))
        .sort()
        .map((name) => readFileSync(join(replica, name), 'latin1'))
        .join('')
    const epoch = Number(/(\d+) \d+\s*$/.exec(read('leader-epoch-checkpoint'))?.[1] ?? -1)
    return { epoch, ids: read('.log').match(/(?<=record )\d+(?=;)/g) ?? [] }
  })
  return logs.sort((a, b) => b.epoch - a.epoch || b.ids.length - a.ids.length)[0].ids
}
