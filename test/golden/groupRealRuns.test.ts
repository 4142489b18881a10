// Derives the real runs of the Consumer groups lab from their recordings, and checks that each preset is what was recorded.

import { describe, expect, test } from 'vitest'
import { type GroupCase, releaseOf, worldOfCase } from '../../src/entry/cli/replay/group/input.ts'
import { realRuns } from '../../src/labs/groups/realRuns.ts'
import { groupWorldOf } from '../../src/labs/groups/scenario/compile.ts'
import { readGolden } from '../support/golden.ts'
import { latestScenario } from '../support/run.ts'

const recordings: GroupCase[] = readGolden('groups.real.jsonl')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line))

/** The spans from the time when all partitions are read, and the longest gap of a partition. */
function unreadIn({ input, seen }: GroupCase) {
  const stretches = Object.values(seen).flatMap(({ read = [] }) => read)
  const partitions = Array.from({ length: input.partitions }, (_, partition) =>
    stretches.filter(([own]) => own === partition).sort((a, b) => a[1] - b[1]),
  )
  const gaps = partitions.flatMap((own) => own.slice(1).map(([, from], i) => [own[i][2], from]))
  const start = Math.max(...partitions.map(([[, from]]) => from))
  const edges = [...new Set([start, ...gaps.flat(), input.until])].sort((a, b) => a - b)
  const spans = edges.slice(0, -1).map((at, i) => {
    const unread = gaps.filter(([from, to]) => from <= at && at < to).length
    return [at, edges[i + 1], ...(unread === 0 ? ['healthy', 'all read'] : ['failed', `${unread} unread`])]
  })
  return { measure: 'unread', value: Math.max(...gaps.map(([from, to]) => to - from)), spans }
}

const cases = Object.entries(realRuns).flatMap(([preset, runs]) => runs.map((real) => ({ preset, real })))

describe.each(cases)('$real.recording', ({ preset, real }) => {
  const recording = recordings.find(({ id }) => id === real.recording) as GroupCase

  test('has the recorded values', () => {
    const release = recording.variant.replace('client-', 'Kafka ')
    expect(real).toEqual({ variant: real.variant, recording: recording.id, release, ...unreadIn(recording) })
  })

  test('belongs to a variant with the recorded release, settings, workload and faults', () => {
    const scenario = latestScenario(preset)
    const { seed, eventLimit, delayOf, config, ...world } = worldOfCase(recording, 1)
    // A replay shortens the poll interval by a random wait.
    const maxPollInterval = recording.input.settings['max.poll.interval.ms']
    expect(scenario.variants[real.variant].kafka).toBe(releaseOf(recording))
    expect(groupWorldOf(scenario, real.variant)).toMatchObject({ ...world, config: { ...config, maxPollInterval } })
  })
})
