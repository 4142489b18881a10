// Builds the scenarios in which one cause may lead to a message in the user's log. A scenario has three parts:
//
// - A stage is a lab with a workload in which the message can occur, such as a producer that writes to a cluster.
// - A setup adds the cause to a stage, such as a fault that pauses a broker for longer than the message's timeout.
// - The only variant has the release and the settings that the log shows.
//
// A situation can have several stages, and a cause several setups for each. A stage's `runningAt` is the time from
// which its application is running, or 0 if the message is about its start.

import { formatList } from '../../base/core/text/grammar.ts'
import { listedRelease } from '../../base/kafka/releases.ts'
import { releasesWith } from '../../base/kafka/settings/settings.ts'
import { compareVersions } from '../../base/kafka/versions.ts'
import { configRejectionsOf } from '../../base/scenario/configRejections.ts'
import { fromValue } from '../../base/scenario/file.ts'
import { limits } from '../../base/scenario/limits.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { CauseSetup, Times, UsualCause } from './causes/parts.ts'
import { BROKER_IDLE } from './events/connections.ts'
import type { Occurrence } from './log/log.ts'
import { clientOf } from './messages.ts'
import { isSimulatedClient, type LoggedConfig, RunSettings } from './runSettings.ts'
import { forLibrdkafka, type Stage, situations } from './situations.ts'
import type { MessageFacts } from './types.ts'

/** The length of a fault if the message has no timer. */
const USUAL_TIMEOUT_MS = 20_000
/** The longest timers expire at 1.5 times their setting. A timer is taken to have expired 2 s after that. */
const LONGEST_TIMER_FACTOR = 1.5
const EXPIRY_MARGIN_MS = 2000
/** The run goes on for this long after the last timer or fault. */
const AFTERMATH_MS = 10_000

/** Yields the scenarios in the order in which they should be tried. It skips those that are invalid, or that Kafka rejects. */
export function* buildCauseScenarios(
  occurrence: Occurrence,
  cause: UsualCause,
  logged: LoggedConfig,
): Iterable<Scenario> {
  const { message } = occurrence
  for (const stage of listStages(occurrence)) {
    const kafka = chooseRelease(stage, logged.kafka ?? message.run?.kafka)
    if (!kafka) continue
    const settings = new RunSettings(stage, message.client === 'librdkafka', kafka, logged.config)
    const times = planTimes(message, stage, settings)

    for (const setup of listSetups(cause, stage, times)) {
      // Some setups only make sense if the message shows that min.insync.replicas matters.
      if (setup.needsAcksAll && message.run?.situation !== 'records with acks=all') continue
      const variant = {
        name: nameVariant(message.client, logged),
        ...settings.software,
        knobs: setup.knobs,
        config: { ...settings.config, ...stage.config, ...setup.config },
      }
      const note = describeAssumptions(message.client, listAssumptions(occurrence, stage, setup, logged, settings))
      const file = { title: cause.text, note, variants: [variant], ...buildWorld(stage, setup, times, settings) }
      const parsed = fromValue(file)
      if ('scenario' in parsed && configRejectionsOf(parsed.scenario).length === 0) yield parsed.scenario
    }
  }
}

/** Returns the stages in which a message can occur. It has none if no lab simulates it. */
function listStages({ message, process }: Occurrence): readonly Stage[] {
  const { run } = message
  if (!run) return []
  const usualStages: readonly Stage[] = situations[run.situation]
  // With librdkafka, a message of the network layer is shown with a producer, whichever client logged it.
  if (message.client === 'librdkafka') return usualStages.map(forLibrdkafka)
  // The usual stages fit if it does not matter who logs the message, or if the message belongs to one kind of process.
  if (run.isOfAnyProcess || message.process) return usualStages

  // Any process can log a message of the network layer. It is shown with the kind of client that did.
  if (process === 'server') return []
  if (process === 'producer') return usualStages
  if (process === 'admin') return situations.admin
  // A consumer is left. Where a producer would send records, it polls, and otherwise it asks for metadata.
  return run.situation === 'records' ? situations.poll : situations.partitionsFor
}

/**
 * Returns the release for the run, which is the newest one if none is known. If the known release is not simulated, a
 * controller gets the next newer one. A client gets undefined, and so has no run.
 */
function chooseRelease({ component }: Stage, knownRelease: string | undefined): string | undefined {
  const releases = releasesWith(component)
  if (knownRelease === undefined) return releases.findLast(({ id }) => isVersionNumber(id))?.id
  if (listedRelease(releases, knownRelease)) return knownRelease
  if (component !== 'controller') return undefined
  return releases.find(({ id }) => compareVersions(id, knownRelease) > 0)?.id
}

const isVersionNumber = (releaseId: string): boolean => /^\d/.test(releaseId)

/** Returns when a fault starts, and how long it must last for a timer to expire. */
function planTimes(message: MessageFacts, stage: Stage, settings: RunSettings): Times {
  const { runningAt, inFlightAfter = 0 } = stage
  const timeoutMs = findTimeoutMs(message, settings)
  // If the client is already running, the fault waits until a request is in flight.
  const faultAt = runningAt === 0 ? 0 : runningAt + settings.getNumber('linger.ms') + inFlightAfter
  const findTimeAfterExpiry = (key?: string): number => {
    const settingMs = key ? settings.getNumber(key) : timeoutMs
    return runningAt + Math.ceil(LONGEST_TIMER_FACTOR * settingMs) + EXPIRY_MARGIN_MS
  }
  return { at: faultAt, after: findTimeAfterExpiry, timeout: timeoutMs }
}

/** Returns the value of the first of the message's timers that the simulated client has. */
function findTimeoutMs(message: MessageFacts, settings: RunSettings): number {
  const { timers } = clientOf(message.client)
  for (const key of message.settings) {
    // This idle timeout belongs to the broker, and not to the client.
    if (key === BROKER_IDLE) continue
    // The table has the default of each timer, and the Java setting that acts like it.
    const [, javaKey = key] = timers[key] ?? []
    const timeoutMs = settings.getNumber(javaKey)
    if (timeoutMs > 0) return timeoutMs
  }
  return USUAL_TIMEOUT_MS
}

/** Returns the ways to add a cause to a stage. A cause lists them by the name of the lab, or as `consumers`. */
function listSetups(cause: UsualCause, stage: Stage, times: Times): readonly CauseSetup[] {
  const setupsByLab = cause.setups?.(times) ?? {}
  if (stage.setupsIn) return stage.setupsIn(setupsByLab)
  return setupsByLab[stage.isOfConsumer ? 'consumers' : stage.lab] ?? []
}

/** Returns the lab, the length and the world of a scenario file. */
function buildWorld(stage: Stage, setup: CauseSetup, times: Times, settings: RunSettings): object {
  const { faults = [], sendAt = stage.runningAt, burst } = setup
  // `times.after()` is when the message's timer has expired. A record that is sent later moves that by as much.
  const lastExpiryAt = times.after() + sendAt - stage.runningAt
  const faultEnds = faults.map((fault) => fault.until ?? 0)
  const until = Math.min(Math.max(lastExpiryAt, ...faultEnds) + AFTERMATH_MS, limits.untilMs)

  const numberOf = (key: string): number => settings.getNumber(key)
  const { workload, ...world } = stage.world({ sendAt, until, numberOf, ...(burst && { burst }) })
  return {
    lab: stage.lab,
    until,
    world: { ...world, ...setup.world, faults, workload: { ...workload, ...setup.workload } },
  }
}

/** Returns the name that stands next to the release of the run. It says whether the settings and the release are the user's. */
function nameVariant(client: string, { kafka, config }: LoggedConfig): string {
  if (!isSimulatedClient(client)) return `Java in place of ${clientOf(client).name}`
  const hasSettings = Object.keys(config).length > 0
  const isReleaseAssumed = client === 'java' && !kafka
  if (isReleaseAssumed) return hasSettings ? 'your settings, assumed release' : 'assumed settings and release'
  return hasSettings ? 'your settings' : 'assumed settings'
}

/** Returns what the run has that the log does not show. */
function listAssumptions(
  { message, process }: Occurrence,
  stage: Stage,
  setup: CauseSetup,
  logged: LoggedConfig,
  settings: RunSettings,
): string[] {
  const isLibrdkafka = message.client === 'librdkafka'
  const assumptions: string[] = []
  if (setup.faults) assumptions.push('the fault and its length')
  assumptions.push('the cluster', 'the workload')
  if (!logged.kafka) assumptions.push(isLibrdkafka ? 'the release of the brokers' : 'the release')
  const assumesProducer = isLibrdkafka && !stage.isOfConsumer && process !== 'producer'
  if (assumesProducer) assumptions.push('that the client is a producer')
  assumptions.push(...settings.adjustedGroupKeys)
  assumptions.push(...Object.keys({ ...stage.config, ...setup.config }))
  if (settings.hasShortenedRequestTimeout) assumptions.push('request.timeout.ms')
  return assumptions
}

function describeAssumptions(client: string, assumptions: readonly string[]): string {
  const note = `Assumed, not from the log: ${formatList(assumptions)}. Settings that the log lacks have their defaults.`
  if (isSimulatedClient(client)) return note
  return `This is the Java client with the timeouts of ${clientOf(client).name}, which has its own settings and can act differently. ${note}`
}
