// What a real run does, as plain data, and a lab's part in it. Times are in ms since the start of the scenario.

import type { RealRun } from '../../../analysis/results/picture/realRun.ts'
import { settingOf } from '../../../base/kafka/settings/settings.ts'
import { componentOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { RealEvent } from './events.ts'

export type JavaProperties = { readonly [key: string]: string | number | boolean }

/** The process with the producer, and with each consumer that needs no signal. */
export const CLIENTS = 'clients'

export const brokerProcess = (broker: number): string => `broker-${broker}`

export const controllerProcess = (controller: number): string => `controller-${controller}`

export type PlanStep = { readonly at: number; readonly process: string } & (
  | { readonly does: 'SIGKILL' | 'SIGTERM' | 'SIGSTOP' | 'SIGCONT' | 'start' }
  | { readonly does: 'roll'; readonly brokers?: number | undefined }
  | { readonly does: 'command'; readonly line: string }
)

export type RealPlan = {
  readonly until: number
  /** Combined controllers are the first brokers. */
  readonly controllers: { readonly count: number; readonly active: number; readonly areCombined: boolean }
  /** By broker, its broker.rack. */
  readonly racks?: readonly string[]
  /** True if a rolling restart goes on as soon as a broker has started. */
  readonly rollsByPort?: boolean
  readonly features: JavaProperties
  readonly server: JavaProperties
  /** The values that replace those of `server` on a broker that is no controller. */
  readonly brokerOnly?: JavaProperties
  readonly topic: JavaProperties
  readonly producer: JavaProperties
  readonly consumer?: JavaProperties
  /** For Writer.java and Member.java. */
  readonly workload: JavaProperties & {
    readonly [key in
      | 'brokers'
      | 'partitions'
      | 'recordEvery'
      | 'recordSize'
      | 'backlog'
      | 'producers'
      | 'oneThread']: number
  }
  /** The run starts at a random point of this period, so that the timers have any phase. */
  readonly period: number
  /** The time that the simulation gives a broker to start. */
  readonly startupTime: number
  /** In order. Those before 0 start the consumers that form the group. */
  readonly steps: readonly PlanStep[]
}

/** `measures` is by id. `lane` shows the main one. */
export type RealResult = {
  readonly measures: { readonly [id: string]: number }
  readonly lane: Pick<RealRun, 'measure' | 'spans'>
}

export type RealLab = {
  /** The kinds of faults that need only signals and commands. */
  readonly faults: readonly string[]
  /** The ids of the measures that count the records of some time, and of those that count the records of a few requests. */
  readonly recordCounts: readonly string[]
  readonly inFlightCounts?: readonly string[]
  planOf(scenario: Scenario, variant: number, until: number): RealPlan
  resultOf(events: readonly RealEvent[], plan: RealPlan): RealResult
}

/** Only simulated settings reach Kafka, so no address of a scenario does. */
export function givenSettings(scenario: Scenario, variant: number, isWanted: (key: string) => boolean): JavaProperties {
  const { kafka, config } = scenario.variants[variant]
  const component = componentOf(scenario.world.workload)
  const given = Object.entries(config[component] ?? {}).filter(
    ([key]) => settingOf(kafka, key, component) && isWanted(key),
  )
  return Object.fromEntries(given.map(([key, value]) => [key, String(value).trim()]))
}

type Lasting = { readonly at: number; readonly until: number }

/** Of overlapping faults with the same effect, only the one that ends last ends the effect. */
export const endsEffect = (fault: Lasting, same: readonly Lasting[]): boolean =>
  !same.some(
    (other, n) =>
      other.at <= fault.until &&
      (other.until > fault.until || (other.until === fault.until && n > same.indexOf(fault))),
  )

export const clientProcessesOf = ({ steps }: RealPlan): string[] => [
  ...new Set([CLIENTS, ...steps.flatMap(({ does, process }) => (does === 'command' ? process : []))]),
]
