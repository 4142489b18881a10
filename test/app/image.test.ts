// After any edit, the command draws the page's picture from the page's link.

import { beforeAll, expect, test, vi } from 'vitest'
import { headlineText } from '../../src/analysis/answer/headline.ts'
import { headlineOf } from '../../src/analysis/answer/lead.ts'
import { toMarkdownCard } from '../../src/analysis/export/markdown.ts'
import { currentSnapshot } from '../../src/app/share/snapshot.ts'
import { endGesture } from '../../src/app/state/edits.ts'
import { comparedIn } from '../../src/app/state/results.ts'
import { runCurrentScenario } from '../../src/app/state/run.ts'
import { appState, initialAppState, setAppState } from '../../src/app/state/state.ts'
import { applyNamedInput } from '../../src/app/state/typing.ts'
import { changeView } from '../../src/app/state/view/changeView.ts'
import { pictureLanes } from '../../src/app/state/view/mainLanes.ts'
import { applyView, linkOf } from '../../src/app/state/view/storedView.ts'
import { inputOf } from '../../src/base/scenario/inputs/inputs.ts'
import { decode, withChecksum } from '../../src/base/scenario/link/link.ts'
import type { Scenario } from '../../src/base/scenario/scenario.ts'
import { toSvg } from '../../src/drawing/image/svg.ts'
import { command } from '../support/command.ts'
import { ordinaryCases } from '../support/ordinaryScenarios.ts'
import { currentScenario, openLab, pages, shown } from '../support/page.ts'
import { sampledRuns } from '../support/sample.ts'

beforeAll(() => {
  vi.stubGlobal('matchMedia', () => ({ matches: false }))
  openLab()
  return () => vi.unstubAllGlobals()
})

function open(scenario: Scenario): void {
  setAppState(initialAppState)
  setAppState({ draft: { scenario: applyView(scenario), page: pages[scenario.lab], invalidInputs: {} } })
  runCurrentScenario()
}

function set(id: string, value: number | string): void {
  applyNamedInput(inputOf(currentScenario(), id), [...currentScenario().variants.keys()], String(value))
  endGesture()
}

/** The elements of an image, up to the line with its date and link. */
const pictureIn = (svg: string): string[] =>
  svg
    .slice(svg.indexOf('<title>'), svg.indexOf('Simulated with'))
    .split('\n')
    .filter((line) => !/^<(style|rect width)/.test(line))

const textOf = (svg: string): string =>
  [...new DOMParser().parseFromString(svg, 'image/svg+xml').querySelectorAll('text')]
    .map((text) => text.textContent)
    .join(' ')

/** Returns the text of the command's image. */
async function expectSameImage(): Promise<string> {
  const link = linkOf(appState())
  const { stdout } = await command(['run', link, '--quick', '--format', 'svg'])
  const text = textOf(stdout)
  expect(text, link).toContain(headlineText(headlineOf(shown(), comparedIn(shown(), appState().view.chosen.compared))))
  // With --quick, a comparison has no Gain and no Cost.
  const snapshot = { ...currentSnapshot(), comparison: undefined }
  expect(pictureIn(stdout), link).toEqual(pictureIn(toSvg(snapshot).text))
  return text
}

const details = [{}, { allTimers: true }, { eachNode: true }]

test.each(ordinaryCases(sampledRuns(15)).map(([name, scenario], n) => [name, scenario, n]))(
  'after an edit of %s, the command draws the image of the page',
  async (_, scenario, n) => {
    open(scenario)
    const { model, question } = shown()
    const timer = model
      .timers(scenario, 0)
      .find(({ id, input, absence }) => question.timers.includes(id) && input && !absence)
    const input = inputOf(currentScenario(), timer?.input ?? 'latency')
    set(input.id, Math.ceil(input.get(scenario, 0) * (n % 2 === 0 ? 0.5 : 2)))
    if (!appState().baselineRun) open(scenario)
    if (!appState().baselineRun) set('latency', scenario.world.latency + 7)
    expect(appState().baselineRun).toBeDefined()
    changeView(details[n % details.length])
    const text = await expectSameImage()
    expect(text).toContain(' → ')
    for (const { lanes } of pictureLanes(appState()).groups) for (const { name } of lanes) expect(text).toContain(name)
  },
)

test('the image and the card name the release, the change and the earlier result', async () => {
  open(decode('c1.frozen.1').scenario)
  set('request.timeout.ms', 5000)
  const text = await expectSameImage()
  for (const part of ['A freeze Kafka 4.4', 'Request timeout 30 s → 5 s', 'was 31 s', 'Broker 1 freezes at 5 s'])
    expect(text).toContain(part)
  const card = toMarkdownCard(currentSnapshot())
  for (const part of ['Kafka 4.4', 'Request timeout 30 s → 5 s', '31 s → 11 s']) expect(card).toContain(part)
})

test('the lane of state fills the axis that an edit has kept', async () => {
  open(decode('c1.offline.1').scenario)
  set('tcp_syn_retries', 4)
  expect(shown().drawnUntil).toBeGreaterThan(shown().until)
  await expectSameImage()
})

test('the command reads the question of a link', async () => {
  const link = withChecksum(
    'c1.e.broker-dies.1&until=20000&f1=kill,1,2000&question=leaderless,,replica-lag&title=&v1.min.insync.replicas=',
  )
  open(decode(link).scenario)
  expect(await expectSameImage()).toMatch(/no working leader for 8\.9 s.*Replica lag/)
})

test('an option of the command is a change', async () => {
  const { stdout } = await command('run c1.frozen.1 --quick --format svg --set request.timeout.ms=5s')
  expect(textOf(stdout)).toMatch(/Request timeout 30 s → 5 s.*was 31 s/)
})

test('the image of a running system has the headline of its instant', async () => {
  const link = withChecksum('c1.e.break-send.1&faults=1&f1=black-hole,1,16949&preset=break-send&playhead=28865')
  const { stdout } = await command(['run', link, '--quick', '--format', 'svg', '--until', '40s'])
  expect(textOf(stdout)).toMatch(/ 1\d s so far.*The state at 28\.865 s/)
})
