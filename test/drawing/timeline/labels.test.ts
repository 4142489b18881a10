// Labels never overlap. They are shortened, then moved, then dropped.

import { describe, expect, test } from 'vitest'
import { LABEL_RANK, LabelPlacer, type LabelSlot, labelFormsOf } from '../../../src/drawing/timeline/labels.ts'
import { readLabel } from '../../support/lanes.ts'

const widthOf = (text: string): number => text.length * 6
const slot = (from: number, to: number, texts: readonly string[], more: Partial<LabelSlot> = {}): LabelSlot => {
  return { y: 0, from, to, align: 'start', rank: LABEL_RANK.inside, ink: 'ink', texts, ...more }
}

function said(build: (words: LabelPlacer) => void): string[] {
  const words = new LabelPlacer()
  build(words)
  return words.placeAll(widthOf).map(({ text, x, y }) => `${text} at ${x}${y ? `, row ${y}` : ''}`)
}

describe('a label', () => {
  test.each<readonly [name: string, slots: readonly LabelSlot[], said: readonly string[]]>([
    ['is placed where it fits', [slot(0, 60, ['CONNECTING', 'CONN'])], ['CONNECTING at 0']],
    [
      'is shortened before it is moved',
      [slot(0, 30, ['CONNECTING', 'CONN']), slot(30, 200, ['CONNECTING'])],
      ['CONN at 0'],
    ],
    [
      'is moved where it does not fit',
      [slot(0, 20, ['CONNECTING']), slot(20, 200, ['CONNECTING'])],
      ['CONNECTING at 20'],
    ],
    ['is dropped where it fits nowhere', [slot(0, 20, ['CONNECTING'])], []],
    ['can be aligned to the end', [slot(0, 100, ['READY'], { align: 'end' })], ['READY at 70']],
    ['can be centered', [slot(0, 100, ['READY'], { align: 'middle' })], ['READY at 35']],
  ])('%s', (_, slots, expected) => expect(said((words) => words.request('font', slots))).toEqual(expected))

  test('does not lie over one that came before', () => {
    const wish = (words: LabelPlacer) => words.request('font', [slot(0, 100, ['READY']), slot(60, 200, ['READY'])])
    expect(said((words) => [wish, wish, wish].forEach((each) => each(words)))).toEqual(['READY at 0', 'READY at 60'])
  })

  test('does not lie over a mark of its row, but over one of another row', () => {
    expect(
      said((words) => {
        words.keepClear(0, 10, 14)
        words.request('font', [slot(0, 100, ['READY']), slot(0, 100, ['READY'], { y: 20 })])
      }),
    ).toEqual(['READY at 0, row 20'])
  })

  test('overlaps a crossing line only if its slot allows that', () => {
    const placed = (over: boolean) => {
      const words = new LabelPlacer()
      words.addLine(0, 20, 22)
      words.request('font', [slot(0, 100, ['READY'], { over })])
      return words.placeAll(widthOf).map(({ text, isOver }) => [text, isOver])
    }
    expect(placed(false)).toEqual([])
    expect(placed(true)).toEqual([['READY', true]])
  })

  test('overlaps a span only if its slot allows that', () => {
    expect(
      said((words) => {
        words.addSpan(0, 0, 50)
        words.request('font', [slot(0, 100, ['a dot'], { onGround: true })])
        words.request('font', [slot(0, 50, ['state'])])
      }),
    ).toEqual(['state at 0'])
  })

  test('slides past an obstacle', () => {
    expect(
      said((words) => {
        words.keepClear(0, 10, 14)
        words.request('font', [slot(0, 100, ['leader'], { slides: true })])
      }),
    ).toEqual(['leader at 20'])
  })

  test('appears once outside of spans, in the first place with room', () => {
    expect(
      said((words) => {
        for (const [from, to] of [
          [0, 10],
          [100, 200],
          [300, 400],
        ])
          words.request('font', [slot(from, to, ['SYN lost'], { rank: LABEL_RANK.beside })])
      }),
    ).toEqual(['SYN lost at 100'])
  })

  test('gives way to one of a lower rank, whichever came first', () => {
    expect(
      said((words) => {
        words.request('font', [slot(0, 100, ['black hole'], { rank: LABEL_RANK.beside })])
        words.request('font', [slot(0, 100, ['fires'])])
      }),
    ).toEqual(['fires at 0'])
  })
})

test.each<readonly [text: string, forms: readonly string[]]>([
  ['READY', ['READY']],
  ['leader · epoch 1', ['leader, epoch 1', 'leader']],
  ['follower of n1 · epoch 1', ['follower of n1, epoch 1', 'follower of n1', 'follower']],
  ['waits for metadata', ['waits for metadata', 'waits']],
  ['m0 lost', ['m0 lost', 'lost']],
  ['checks API versions', ['checks API versions']],
])('%s has the forms %j', (text, forms) => expect(labelFormsOf(readLabel(text))).toEqual(forms))
