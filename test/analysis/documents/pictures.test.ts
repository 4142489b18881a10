// A claim shows itself: its picture has the figures of its verdict, and its moment, timers and messages.

import { describe, expect, test } from 'vitest'
import { headlineOf } from '../../../src/analysis/answer/lead.ts'
import { addressOfClaim } from '../../../src/analysis/documents/address.ts'
import { documents, exampleAt } from '../../../src/analysis/documents/documents.ts'
import { firstSupported } from '../../../src/analysis/results/explanations/presetAnswer.ts'
import { formatMeasureAmount } from '../../../src/analysis/results/measures.ts'
import { questionAfterEdit, readQuestion } from '../../../src/analysis/results/picture/pictureQuestion.ts'
import { isStepBased } from '../../../src/analysis/results/text/instantText.ts'
import { amountIn, askedEventsOf } from '../../../src/analysis/results/values.ts'
import { timeOf } from '../../../src/base/core/trace/trace.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { decode, encode } from '../../../src/base/scenario/link/link.ts'
import { diagramsIn, expectPictureLaws, pictureIn, textsOfPicture } from '../../support/pictureLaws.ts'

const claims = documents.flatMap(({ number, claims: own }) =>
  own.map((claim, n) => ({ claim, address: addressOfClaim(number, n) })),
)

/** A verdict has whole seconds from 10 s on. */
const rounded = (ms: number): number => (ms < 10_000 ? Math.round(ms) : 1000 * Math.round(ms / 1000))

const figuresIn = (text: string): string[] =>
  [...text.replace(/\bno\b/gi, '0').matchAll(/\b(\d[\d.]*)(?:\s(m?s)\b)?/g)].map(([, number, unit]) =>
    unit ? `${rounded(Number(number) * (unit === 's' ? 1000 : 1))} ms` : number,
  )

describe.each(claims)('$address', ({ claim, address }) => {
  const { scenario } = exampleAt(address)
  const { compared, until, timers, messages } = claim.picture
  const question = readQuestion(scenario.view)
  const view = { question, compared, range: { from: 0, to: until ?? pictureIn(scenario).run.until } }
  const picture = pictureIn(scenario, view)
  const { run } = picture

  test('has verdicts whose sentences are about the variants that it draws', () => {
    const drawn = scenario.view.allVariants ? [...scenario.variants.keys()] : compared
    const releases = drawn.map((variant) => scenario.variants[variant].kafka)
    for (const { moments = {}, text } of claim.findings) {
      for (const [, number] of [...Object.values(moments), text].join(' ').matchAll(/\bv(\d)\b/g))
        expect(drawn).toContain(number - 1)
      for (const [, release] of text.matchAll(/Kafka (\d+(?:\.\d+)+)/g)) expect(releases).toContain(release)
      for (const [, acks] of text.matchAll(/acks=(\d)/g))
        expect(drawn.map((variant) => scenario.variants[variant].name).join()).toContain(`acks=${acks}`)
      if (/\btoday\b/i.test(text)) expect(releases).toContain('4.4')
      if (/\bproposal\b/.test(text)) expect(releases.join()).toContain('draft')
    }
  })

  test('does not say that send() throws, because only its future fails', () =>
    expect(JSON.stringify(claim)).not.toMatch(/send\(\) (throws|fails)/))

  test('obeys the laws of pictures', () => expectPictureLaws(scenario, view))

  test('keeps its question over an edit and in a link', () => {
    expect(questionAfterEdit(run, run, picture.all)).toEqual(question)
    expect(decode(encode(scenario)).scenario.view).toEqual(scenario.view)
  })

  test('opens on a variant in which its measure occurs, if it does in any', () => {
    const occurs = (variant) => run.readings[variant][question.measure].severity !== 'none'
    expect(occurs(scenario.view.selected[0])).toBe(compared.some(occurs))
  })

  test('has its moment and all that it counts in view', () => {
    const [variant, event] = scenario.view.selected
    expect(compared).toContain(variant)
    const events = [event, ...(messages ? [] : (run.readings[variant][question.measure].events ?? []))]
    for (const each of events) expect(timeOf(run.traces[variant], each)).toBeLessThanOrEqual(view.range.to)
  })

  test.each([1440, 1024, 390])('draws each figure that its verdict takes from the run, at %i px', (size) => {
    const { text, moments } = claim.findings.find((finding) => firstSupported([finding], run))
    // A lab with steps has no lane for the result. The heads of its variants have the figure.
    const heads = isStepBased(scenario)
      ? compared.map((variant) => formatMeasureAmount(run, question.measure, variant))
      : []
    const drawn = figuresIn([...heads, ...textsOfPicture(scenario, view, size)].join(' '))
    for (const [, expression] of text.matchAll(/\{(.+?)\}/g)) {
      for (const [, number] of (moments?.[expression] ?? expression).matchAll(/\bv(\d)/g))
        expect(compared).toContain(number - 1)
      // The value of an input is at its slider.
      if (inputOf(scenario, expression.slice('v1.'.length))) continue
      const { value, isTime } = amountIn(expression, { run, moments })
      expect(drawn, expression).toContain(isTime ? `${rounded(value)} ms` : `${value}`)
    }
  })

  test.each([1440, 1024, 390])('names its timers, at %i px', (size) => {
    const plain = (text: string): string => text.toLowerCase().replace(/\s/g, '')
    const drawn = plain(textsOfPicture(scenario, view, size).join(''))
    for (const id of timers) {
      const { name } = run.model.timers(scenario, compared[1]).find((timer) => timer.id === id)
      // In Messages, the length after the name tells a timer from a message.
      expect(drawn).toMatch(new RegExp(plain(name) + (messages ? '(timer)?\\d' : '')))
    }
  })

  test('has the figure of a variant in its headline', () => {
    for (const part of headlineOf(run, compared).sentence)
      if (part?.text?.startsWith('about '))
        expect(compared.map((variant) => `about ${formatMeasureAmount(run, part.id, variant)}`)).toContain(part.text)
  })

  test('draws the high watermark if its verdict rests on it', () => {
    if (claim.findings[0].text.includes('high watermark'))
      expect(textsOfPicture(scenario, view).join(' ')).toContain('high watermark')
  })

  test('names no timer as a cause that does not run', () => {
    for (const { lanes } of picture.groups) {
      const result = lanes.find(({ kind }) => kind === 'result')?.captions[0] ?? ''
      for (const { name } of lanes.filter(({ captions }) =>
        captions?.some((text) => /^(Does not run here|Never starts)$/.test(text)),
      ))
        expect(result).not.toContain(name.toLowerCase())
    }
  })

  if (messages)
    test('has no held request between a timer and its name', () => {
      for (const { excerpt, rows, frame } of diagramsIn(picture))
        for (const { entry, text } of rows.filter((each) => each.entry.kind === 'start' && each.entry.bar.timer)) {
          const { node, from } = entry.bar
          if (!excerpt.bars.some((bar) => !bar.timer && bar.node === node && bar.from <= from && from < bar.to))
            continue
          expect(text.align === 'end', `${entry.bar.timer} at ${frame.width} px`).toBe(
            frame.columns.get(entry.bar).side < 0,
          )
        }
    })

  if (messages)
    test('labels its messages', () => {
      const [variant] = scenario.view.selected
      expect(askedEventsOf(run, variant)).toHaveLength(messages.length + 1)
      for (const { rows, frame } of diagramsIn(picture).filter((each) => each.excerpt.trace === run.traces[variant])) {
        const arrows = rows.filter(({ line }) => line)
        expect(arrows.length).toBeGreaterThanOrEqual(messages.length)
        const labels = arrows.map(({ text }) => text.lines.map((line) => line.text).join('')).join()
        // A response has the name of its API only if its request is not drawn.
        for (const { entry } of arrows) expect.soft(labels, `at ${frame.width} px`).toContain(entry.arrow.message.api)
      }
    })
})
