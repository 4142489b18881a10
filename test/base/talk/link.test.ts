// The stored form of a talk loses nothing, and damage stays within its slide.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { decodeTalk, encodeTalk } from '../../../src/base/talk/link.ts'
import { MAX_SLIDES, SLIDE_KINDS } from '../../../src/base/talk/talk.ts'

const line = fc.oneof(
  fc.string({ maxLength: 60 }),
  fc.constantFrom('</script> & *this*', 'Größe 日本語 🙂', 'a.b.c1.z.d'),
)
const addressSlide = fc.record(
  {
    address: line,
    caption: line,
    label: line,
    sentence: line,
    kind: fc.constantFrom(...SLIDE_KINDS),
    position: fc.nat(30),
  },
  { requiredKeys: ['address'] },
)
const textSlide = fc.record({ heading: line, text: fc.array(line, { maxLength: 5 }).map((lines) => lines.join('\n')) })
const talk = fc.record({
  title: line,
  slides: fc.array(fc.oneof(addressSlide, textSlide), { minLength: 1, maxLength: MAX_SLIDES }),
})

const isDamaged = (slide) => 'damaged' in slide

test('a talk is read as it was written, and its link needs no escapes', () =>
  fc.assert(
    fc.property(talk, (each) => {
      expect(encodeTalk(each)).toMatch(/^t1\.[\w.-]+$/)
      expect(decodeTalk(encodeTalk(each))).toEqual({ talk: each })
    }),
  ))

test('a wrong character damages only its slide, and that is stored as it came', () =>
  fc.assert(
    fc.property(talk, fc.nat(), fc.nat(), (each, slideChoice, letterChoice) => {
      const parts = encodeTalk(each).split('.')
      const index = slideChoice % each.slides.length
      const letters = [...parts[index + 2]]
      const at = letterChoice % letters.length
      const damaged = letters.with(at, letters[at] === 'x' ? 'y' : 'x').join('')
      const link = parts.with(index + 2, damaged).join('.')
      expect(decodeTalk(link)).toEqual({ talk: { ...each, slides: each.slides.with(index, { damaged }) } })
      expect(encodeTalk(decodeTalk(link).talk).split('.')[index + 2]).toBe(damaged)
    }),
  ))

test('a truncated link has its complete slides, and names the others', () =>
  fc.assert(
    fc.property(talk, fc.nat(), (each, choice) => {
      const whole = encodeTalk(each)
      const link = whole.slice(0, choice % whole.length)
      const completeCount = whole.slice(0, link.length + 1).split('.').length - 3
      if (completeCount < 0) return void expect(decodeTalk(link)).toHaveProperty('problem')
      const { slides } = decodeTalk(link).talk
      expect(slides.slice(0, completeCount)).toEqual(each.slides.slice(0, completeCount))
      expect(slides.filter(isDamaged)).toHaveLength(each.slides.length - completeCount)
    }),
  ))

test('any text gives a talk or a problem', () =>
  fc.assert(
    fc.property(fc.constantFrom('', 't1.', 't2.'), fc.string(), (start, text) => {
      expect(Object.keys(decodeTalk(start + text))).toEqual([expect.stringMatching(/^(talk|problem)$/)])
    }),
  ))

test('a stored talk of version t1 opens', () =>
  expect(
    decodeTalk(
      't1.q1YqySzJSVWyUnJUKEnMyVbSUUrOL80rUbIyqgUAe445d90d.q1bKSE1MycxLV7JSCi5JLCpR0lEqSa0oAXL981Jj8kLK85VqAQ973cfd8e.JYyxCoAwDAV_pWSWYlc3Rwc_orYRgiUtpogg_rsPHO8O7qGY88lmNFEKvu57EWUfaKAUW5eqCCsUxCGaQXyxdmCJGxfw3F0YncEYAmtiyKU7vpvg7BFaNflf4f0A9e116b54',
    ).talk,
  ).toEqual({
    title: 'A talk',
    slides: [
      { heading: 'Start', text: 'One\nTwo' },
      {
        address: 'c1.offline.1',
        caption: 'Mine',
        kind: 'event',
        label: 'At 10 s',
        sentence: 'It expires.',
        position: 1,
      },
    ],
  }))
