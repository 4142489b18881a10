import { describe, expect, test } from 'vitest'
import { addressOfClaim } from '../../../src/analysis/documents/address.ts'
import { documents, exampleAt } from '../../../src/analysis/documents/documents.ts'
import { listClosingSlides } from '../../../src/analysis/documents/verdictSlide.ts'
import type { Snapshot } from '../../../src/analysis/export/snapshot.ts'
import { snapshotOf } from '../../../src/analysis/export/snapshotOf.ts'
import { automaticStepsOf } from '../../../src/analysis/present/automaticSteps.ts'
import { timelineLanesOf } from '../../../src/analysis/results/picture/timelineLanes.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { isStepBased } from '../../../src/analysis/results/text/instantText.ts'
import { withSentMessages } from '../../../src/app/present/sentMessages.ts'
import { memoize } from '../../../src/base/core/memoize.ts'
import { setNodeCount } from '../../../src/base/scenario/edit/edit.ts'
import { presetOf } from '../../../src/base/scenario/findPreset.ts'
import { toSlide } from '../../../src/drawing/image/slide/slide.ts'
import { toVerdictSlide } from '../../../src/drawing/image/slide/verdicts.ts'
import { answerWordsOf } from '../../../src/drawing/image/slide/words.ts'
import { galleryIds } from '../../support/examples.ts'
import { variantsOf } from '../../support/pictures.ts'
import { sampledInputs, sampledSlowInputs } from '../../support/sample.ts'
import { flawsOfSlide, textsOfSlide } from '../../support/slides.ts'

const presets = [...new Set(galleryIds)].map((id) => presetOf(id))
const runOf = memoize((scenario) => {
  const run = runScenario(scenario)
  return { ...run, variants: variantsOf(run) }
})

const tabsOf = (scenario) => (isStepBased(scenario) ? [undefined, 'cluster'] : [undefined, 'messages', 'cluster'])

function snapshotIn(scenario, view): Snapshot {
  const shown = { ...scenario, view: { ...scenario.view, ...view } }
  return snapshotOf({ ...runOf(scenario), scenario: shown }, { url: undefined, date: '2030-01-01' })
}

function answerSlideOf(scenario, tab) {
  const snapshot = snapshotIn(scenario, { tab })
  return toSlide(snapshot, answerWordsOf(snapshot))
}

/** The slides of a talk, as Present shows its steps. */
function talkOf(scenario, tab) {
  const whole = snapshotIn(scenario, {})
  return withSentMessages(whole, automaticStepsOf(whole, { compared: whole.compared, tab })).map((step) => {
    const { caption, text, range, playhead, shownUntil } = step
    const view = { ...scenario.view, tab: step.tab, playhead }
    const snapshot = { ...whole, scenario: { ...scenario, view }, cursor: playhead ?? whole.cursor }
    const { groups: shown, faults } = timelineLanesOf(snapshot, snapshot.groups, { open: snapshot.drawn, shownUntil })
    const told = { ...snapshot, shown, faults, range, shownUntil }
    const words = { caption, sentence: [text] }
    return { step, told, words, slide: toSlide(told, words) }
  })
}

/** A picture shrinks only to keep both variants, and its text then keeps this size in px. */
const LEAST_SHRUNK_SIZE = 11.5

function flawsOf(snapshot: Snapshot, words): string[] {
  const slide = toSlide(snapshot, words)
  if (flawsOfSlide(slide).length === 0) return []
  const lastAlone = toSlide({ ...snapshot, drawn: snapshot.drawn.slice(-1) }, words)
  return [...flawsOfSlide(slide, LEAST_SHRUNK_SIZE), ...flawsOfSlide(lastAlone)]
}

describe('a slide is 16:9, has nothing outside of it, and has no text below 16 px unless two variants need that', () => {
  test.each(sampledInputs(presets))('in each tab of $id', ({ scenario }) => {
    for (const tab of tabsOf(scenario)) {
      const snapshot = snapshotIn(scenario, { tab })
      expect(flawsOf(snapshot, answerWordsOf(snapshot)), tab).toEqual([])
    }
  })

  test.each(sampledSlowInputs(presets))('in each step of the talk about $id', ({ scenario }) => {
    for (const tab of tabsOf(scenario))
      for (const { told, words } of talkOf(scenario, tab))
        expect(flawsOf(told, words), `${tab}: ${words.caption}`).toEqual([])
  })
})

describe.each(documents)('the example of $number', ({ example, claims }) => {
  const { scenario } = presetOf(example)

  test('has both variants in full on the slide of each tab', () => {
    for (const tab of tabsOf(scenario)) {
      const slide = answerSlideOf(scenario, tab)
      expect(flawsOfSlide(slide), tab).toEqual([])
      expect(slide.text, tab).not.toMatch(/are left out|Not shown/)
      // Only the name of a variant has this font.
      expect(slide.text.match(/<tspan font-size="15" font-weight="bold"/g), tab).toHaveLength(2)
    }
  })

  test('ends with what was proposed and shipped, and with the verdict of each claim and its reason', () => {
    const [proposal, verdicts] = listClosingSlides(scenario)
    expect(proposal.verdicts.map(({ label }) => label)).toEqual(['Proposed', 'Shipped'])
    expect(flawsOfSlide(toVerdictSlide(proposal, {}))).toEqual([])
    for (const { title, condition } of verdicts.verdicts) expect(condition, title).toMatch(/\w\S*\.$/)
    const slide = toVerdictSlide(verdicts, {})
    const texts = textsOfSlide(slide).map(({ content }) => content)
    expect(flawsOfSlide(slide)).toEqual([])
    for (const { title, isOurs = false } of claims) expect(texts.includes(title), title).toBe(!isOurs)
  })
})

describe('a download has each variant that the page draws', () => {
  function expectAllVariants(snapshot: Snapshot) {
    const slide = toSlide(snapshot, { caption: 'A claim', sentence: ['This sentence needs a second line. '.repeat(4)] })
    // Only the name of a variant has this font.
    expect(slide.text.match(/<tspan font-size="15" font-weight="bold"/g)).toHaveLength(snapshot.drawn.length)
    expect(flawsOfSlide(slide).filter((flaw) => flaw.includes('outside'))).toEqual([])
  }

  const addresses = documents.flatMap(({ number, claims }) => claims.map((_, n) => addressOfClaim(number, n)))
  test.each(addresses)('in %s', (address) => expectAllVariants(snapshotIn(exampleAt(address).scenario, {})))

  test.each(tabsOf(presetOf('offline-servers').scenario))('with a large cluster, in the tab %s', (tab) =>
    expectAllVariants(snapshotIn(setNodeCount(presetOf('offline-servers').scenario, 12), { tab })),
  )
})

test('the slide that says that a record is sent has its arrow, and nothing of what follows', () => {
  const { slide } = talkOf(presetOf('unanswered-request').scenario, 'messages').find(({ step }) =>
    step.text.startsWith('The producer sends a record'),
  )
  const picture = textsOfSlide(slide)
    .filter(({ isInPicture }) => isInPicture)
    .map(({ content }) => content)
    .join(' ')
  expect(picture).toContain('Produce, lost')
  expect(picture).not.toMatch(/retransmissions|fail|gives up|Kafka 0\.9/)
})

test.each([
  ['KIP-1236', {}, /a message on the network/, /BeginQuorumEpoch|›|^100$|^reset$|noticed late/m],
  ['KIP-19', { tab: 'cluster', playhead: 26_000 }, /Request timeout/, /other record|pending|written|batch|Leads/],
  ['KIP-601', { tab: 'messages' }, /SYN, lost/, /more SYNs|are offline/],
])('the slide of %s leaves out what distracts from its point', (number, view, point, clutter) => {
  const { example } = documents.find((document) => document.number === number)
  const snapshot = snapshotIn(presetOf(example).scenario, view)
  const picture = textsOfSlide(toSlide(snapshot, answerWordsOf(snapshot)))
    .filter(({ isInPicture }) => isInPicture)
    .map(({ content }) => content)
    .join('\n')
  expect(picture).toMatch(point)
  expect(picture).not.toMatch(clutter)
})

test('the slide that says that BeginQuorumEpoch is sent again has its lane', () => {
  const { example } = documents.find(({ number }) => number === 'KIP-1236')
  const slides = talkOf(presetOf(example).scenario, undefined).filter(({ step }) =>
    step.text.includes('BeginQuorumEpoch'),
  )
  expect(slides).not.toEqual([])
  for (const { slide } of slides) expect(slide.text).toContain('Sent again')
})
