// Lets a check run for a release that its lab does not simulate.

import { listedRelease, type Release } from '../kafka/releases.ts'
import { compareVersions } from '../kafka/versions.ts'
import type { Check } from './check.ts'

/** Examines an unlisted release from `since` on as the next listed one, and says so. Their defaults must be equal. */
export const withNearestRelease = (check: Check, releases: readonly Release[], since: string): Check => ({
  ...check,
  async examine(config, run) {
    const { kafka } = config
    const next = releases.find(({ id }) => compareVersions(id, kafka) > 0)
    if (!next || listedRelease(releases, kafka) || compareVersions(kafka, since) < 0) return check.examine(config, run)
    const outcome = await check.examine({ ...config, kafka: next.id }, run)
    const note = ` The run uses ${next.name}, because the lab does not simulate ${kafka}.`
    return outcome?.scenario ? { ...outcome, sentence: [...outcome.sentence, note] } : outcome
  },
})
