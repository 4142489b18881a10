import fc from 'fast-check'
import { expect, test } from 'vitest'
import '../../../support/propertySeed.ts'
import { markLines } from '../../../../src/tools/doctor/screen/markedLines.ts'
import { useDoctor, useMarkedLines } from '../../../../src/tools/doctor/screen/state.ts'

const ALL = Array.from({ length: 12 }, (_, index) => `key${index}=1`)
const place = fc.nat(ALL.length - 1)
const markedTexts = (): string[] =>
  useMarkedLines.getState().lines.map((line) => useDoctor.getState().text.split('\n')[line - 1])

test('a mark stays with its line when lines are added or removed, and goes when its line is removed', () => {
  fc.assert(
    fc.property(fc.uniqueArray(place), place, fc.integer({ min: -4, max: 4 }), (marked, at, added) => {
      useDoctor.setState({ text: ALL.join('\n') })
      markLines(marked.map((index) => index + 1))
      const edited = ALL.toSpliced(at, Math.max(0, -added), ...Array(Math.max(0, added)).fill('# new'))
      useDoctor.setState({ text: edited.join('\n') })
      expect(markedTexts()).toEqual(marked.map((index) => ALL[index]).filter((line) => edited.includes(line)))
    }),
  )
})

test('a mark stays while its line is edited', () => {
  useDoctor.setState({ text: 'a=1\nb=2\nc=3' })
  markLines([2])
  useDoctor.setState({ text: 'a=1\nb=25\nc=3' })
  expect(markedTexts()).toEqual(['b=25'])
})
