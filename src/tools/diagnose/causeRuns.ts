// Simulates the causes of a log's messages, with as few runs as possible.
//
// A client often logs one incident in several messages. For example, a producer reports request timeouts, and then that a
// batch has expired. One run for each cause serves both messages. It has all values that the log has for this client, and
// its target is the error that the application gets.

import { type CauseId, causes } from './causes.ts'
import { isSameWriter, type Occurrence } from './log/log.ts'
import { type CauseRunner, type ReproductionAttempt, reproduce } from './reproduce.ts'
import type { LoggedConfig } from './runSettings.ts'

/** All lines with one known message. `timers` has the keys of the settings whose timer can have expired. */
type TimedMessage = Occurrence & { readonly timers: readonly string[] }

export class CauseRuns {
  /** The key is the index of the target among the matches, and the id of the cause. */
  private readonly attempts = new Map<string, ReproductionAttempt>()

  constructor(
    private readonly matches: readonly TimedMessage[],
    private readonly kafka: string | undefined,
    private readonly run: CauseRunner,
  ) {}

  /** Returns the run in which a cause gives a message, or why there is none. */
  async attempt(match: TimedMessage, id: CauseId): Promise<ReproductionAttempt> {
    const matchesOfClient = this.matches.filter((other) => other === match || isOtherMessageOfClient(other, match))
    const target = matchesOfClient.find((other) => canStandFor(other, match, id)) ?? match
    const key = `${this.matches.indexOf(target)} ${id}`
    const earlierAttempt = this.attempts.get(key)
    if (earlierAttempt) return earlierAttempt

    const config = mergeSettings([...matchesOfClient, target])
    const attempt = await reproduce(target, causes[id], { kafka: this.kafka, config }, this.run)
    this.attempts.set(key, attempt)
    return attempt
  }
}

function isOtherMessageOfClient(other: TimedMessage, match: TimedMessage): boolean {
  return other.message.id !== match.message.id && isSameWriter(match, other)
}

/**
 * Returns whether a run that ends in the message of `target` also shows how a cause gives the message of `match`. Both
 * must be simulated in the same situation, that is, with the application doing the same thing.
 */
function canStandFor(target: TimedMessage, match: TimedMessage, id: CauseId): boolean {
  const { run, causes: usualCauses, settings } = target.message
  if (!run || run.situation !== match.message.run?.situation) return false
  // An error that reaches the application is the end of the incident, so its run covers the other messages.
  if (target.isError) return true
  if (!usualCauses.includes(id)) return false
  // The `settings` of a message are those whose timer can have expired. A run that aims at such a timeout is no example
  // for a message that has no timer.
  const endsInTimeout = settings.length > 0
  return !endsInTimeout || match.timers.length > 0
}

/** Returns the settings for a run. A value in a message wins over a logged setting, and a later match over an earlier one. */
function mergeSettings(matches: readonly TimedMessage[]): LoggedConfig['config'] {
  const config: { [key: string]: string | number } = {}
  for (const { settings } of matches) Object.assign(config, settings)
  for (const { values } of matches) {
    for (const [key, { likely }] of Object.entries(values)) config[key] = likely
  }
  return config
}
