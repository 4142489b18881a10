// What ends the parts of a wait, and the words and colors that follow from it.

import { expect, test } from 'vitest'
import { describeMeasureAt } from '../../../src/analysis/results/counters.ts'
import { waitsIn } from '../../../src/analysis/results/run.ts'
import { partsWithin } from '../../../src/analysis/results/waits/wait.ts'
import { withWaitColors } from '../../../src/analysis/results/waits/waitColors.ts'
import { waitContextOf } from '../../../src/analysis/results/waits/waitContext.ts'
import { findPartEnds } from '../../../src/analysis/results/waits/waitEnds.ts'
import { describeWait, waitSummaryOf } from '../../../src/analysis/results/waits/waitSummary.ts'
import { arrayOf } from '../../../src/base/core/arrays.ts'
import { groupBy } from '../../../src/base/core/groupBy.ts'
import { tones } from '../../../src/base/core/lanes/lane.ts'
import { totalLengthOf } from '../../../src/base/core/range.ts'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import { isTimeoutKey } from '../../../src/base/core/timers.ts'
import { firstRowFrom, ruleOf } from '../../../src/base/core/trace/trace.ts'
import { configRejectionsOf } from '../../../src/base/scenario/configRejections.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { variantAlone } from '../../../src/base/scenario/variantWorld.ts'
import { writeLabel } from '../../support/lanes.ts'
import { lanesOfRun } from '../../support/results.ts'
import { editedPreset, latestScenario, runInputOf, runOf } from '../../support/run.ts'
import { sampledInputs } from '../../support/sample.ts'

const presets = sampledInputs(
  allPresets().filter(({ scenario, invitation }) => !labOf(scenario).steps && !invitation),
).map(({ id }) => id)
const byLink = (link) => runOf(allPresets().find((each) => each.link === link).scenario)

// biome-ignore format: a case is one line.
test.each([
  ['frozen', 1, 'outage', '30 s request timeout + 1 s until the timeout is checked'],
  ['two-dead', 0, 'metadata', '262 s in 2 kernel timeouts'],
  ['tcp', 0, 'blocked', '926 s kernel timeout'],
  ['too-fast', 0, 'failed', '116 s behind earlier requests + 4.5 s for a response; the limit is 120 s'],
  ['broker-gc', 0, 'outage', '6 s until the fault ends'],
  ['unsent', 1, 'slowest', '30 s for a connection; the limit is 30 s'],
])('%s, variant %i: %s waits %s', (link, variant, id, text) =>
  expect(toPlainText(describeWait(waitSummaryOf(byLink(link), variant, id)))).toBe(text))

const partsIn = (run) => waitsIn(run, 0).flatMap((wait) => findPartEnds(wait, waitContextOf(run, 0)))

test.each(presets)('%s: with a longer timer, its part does not end as before', (id) => {
  const preset = latestScenario(id)
  for (const variant of preset.variants.keys())
    for (const seed of [preset.seed, preset.seed + 1]) {
      const scenario = { ...variantAlone(preset, variant), seed }
      const timed = partsIn(runOf(scenario)).filter(
        ({ end, from, to }) => ['setting', 'kernel'].includes(end) && to - from > 20,
      )
      for (const [key, [part]] of groupBy(timed, ({ rule }) => rule.setting)) {
        const input = key && inputOf(scenario, key)
        const value = input?.get(scenario, 0)
        if (!value) continue
        const cap = inputOf(scenario, key.replace(/ms$/, 'max.ms'))
        // A cap could end the part at the same time, so it is raised too.
        const longer = [input, ...(cap?.get(scenario, 0) && key.endsWith('.ms') ? [cap] : [])].reduce(
          (before, each) => each.set(before, [0], Math.ceil(1.7 * each.get(scenario, 0))),
          scenario,
        )
        if (configRejectionsOf(longer).length > 0) continue
        const same = partsIn(runOf(longer)).filter(
          ({ from, to, end, rule }) => from === part.from && to === part.to && end === part.end && rule.setting === key,
        )
        expect.soft(same, `variant ${variant + 1}, seed ${seed}`).toEqual([])
      }
    }
})

/** The bars that are blue or amber, in the lane of the application. */
function coloredBarsOf(run, variant) {
  const { lanes } = withWaitColors(run, variant, lanesOfRun(run.traces[variant], runInputOf(run.scenario, variant)))
  return lanes
    .filter(({ role }) => role === 'summary')
    .flatMap(({ tracks, labels }) =>
      tracks
        .filter(({ mark }) => mark === 'span')
        .flatMap(({ from, to, tone, label }) =>
          Array.from(from, (_, i) => ({
            from: from[i],
            to: to[i],
            tone: tones[tone[i]],
            label: writeLabel(labels[label[i]]),
          })),
        ),
    )
    .filter(({ tone }) => tone === 'setting' || tone === 'kernel')
}

test.each(presets)('%s: a blue bar is ended by a setting, and an amber one by the kernel', (id) => {
  const run = runOf(latestScenario(id))
  for (const [variant, trace] of run.traces.entries()) {
    const parts = waitsIn(run, variant).flatMap((wait) => wait.parts)
    const ownersAt = (at) =>
      arrayOf(firstRowFrom(trace, at + 1) - firstRowFrom(trace, at), (n) => ruleOf(trace, firstRowFrom(trace, at) + n))
    const isRight = (bar) =>
      ownersAt(bar.to).some(
        ({ owner, setting }) => owner === bar.tone && isTimeoutKey(waitContextOf(run, variant).timers, setting),
      ) || 2 * totalLengthOf(partsWithin(parts, bar).filter(({ rule }) => rule.owner === bar.tone)) > bar.to - bar.from
    expect(coloredBarsOf(run, variant).filter((bar) => !isRight(bar))).toEqual([])
  }
})

test.each([
  ['tcp', 0, 'close() blocks', 'kernel'],
  ['tcp', 2, 'close() blocks', 'setting'],
  ['limits', 1, 'send() blocks', 'kernel'],
  ['two-dead', 0, 'send() blocks', 'setting'],
  ['two-dead', 0, 'no metadata yet', 'kernel'],
])('%s, variant %i: "%s" has the color of the %s', (link, variant, label, tone) =>
  expect(coloredBarsOf(byLink(link), variant).find((bar) => bar.label.startsWith(label)).tone).toBe(tone),
)

test('a state machine has only the timeouts of its release', () => {
  const { model, traces, scenario } = byLink('mute')
  const timeoutsIn = (variant) =>
    Object.values(model.machines(traces[variant], scenario, variant)[0].diagram).flatMap(
      (arrows) => arrows.DISCONNECTED ?? [],
    )
  expect([0, 1].map(timeoutsIn)).toEqual([
    ['kernel timeout', 'kernel timeout'],
    ['kernel timeout', 'request timeout'],
  ])
})

test.each([
  ['two-dead', 'blocked', 22_000, '22 s so far'],
  ['enough', 'leaderless', 100, '0 so far'],
  ['update', 'leaderless', 100, '0'],
  ['update', 'margin', 100, '300 ms'],
])('%s: the counter of %s at %i ms is "%s"', (link, id, at, text) =>
  expect(describeMeasureAt(byLink(link), 0, id, at).value).toBe(text),
)

// biome-ignore format: a case is one line.
test.each([
  ['leader-cut-off', {}, 'leaderless', /^2000 ms fetch timeout \+ .*\b\d+ ms election timeout/],
  ['rolling-restart', { 'fault.1.length': 25_000, 'reconnect.backoff.ms': 500 }, 'leader', /^2[45] s until the fault ends/],
  ['slow-member', { 'max.poll.interval.ms': 30_000 }, 'stopped', /^19 s until the max poll interval/],
  ['killed-or-frozen', { 'request.timeout.ms': 5000 }, 'outage', /^[\d.]+ s broker session timeout/],
])('%s with %j: %s waits %s', (id, edits, measure, text) =>
  expect(toPlainText(describeWait(waitSummaryOf(runOf(editedPreset(id, edits)), 0, measure)))).toMatch(text))

test('a slow link does not wait for the kernel, although that repeats the SYN', () => {
  const run = byLink('draft')
  expect(toPlainText(describeWait(waitSummaryOf(run, 1, 'metadata')))).not.toContain('kernel')
})
