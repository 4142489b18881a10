import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { SvgCanvas } from '../../../src/drawing/image/svgCanvas.ts'
import { SvgPixelColumns } from '../../../src/drawing/image/svgPixelColumns.ts'
import { palettes } from '../../../src/drawing/svg/palette.ts'
import { firstLine, wrap } from '../../../src/drawing/svg/text.ts'

test('the palettes have the colors of theme.css', () => {
  const [light, dark] = readFileSync('src/app/styles/theme.css', 'utf8')
    .split('}')
    .map((rule) => Object.fromEntries([...rule.matchAll(/--([\w-]+): (.*);/g)].map((match) => match.slice(1))))
  expect({ light, dark }).toMatchObject(palettes)
})

test('restore ends the clipping, the transform and the styles', () => {
  const canvas = new SvgCanvas()
  canvas.save()
  canvas.rect(0, 0, 9, 9)
  canvas.clip()
  canvas.translate(3, 0)
  canvas.globalAlpha = 0.5
  canvas.fillRect(0, 0, 1, 1)
  canvas.restore()
  canvas.fillRect(0, 0, 1, 1)
  expect(canvas.toXml().split('\n').slice(-3)).toEqual([
    '<rect x="0" y="0" width="1" height="1" fill="#000" transform="matrix(1 0 0 1 3 0)" opacity="0.5"/>',
    '</g>',
    '<rect x="0" y="0" width="1" height="1" fill="#000"/>',
  ])
})

test('adjacent pixel columns of one color are merged, and those outside the row are ignored', () => {
  const [canvas, piles] = [new SvgCanvas(), new SvgPixelColumns()]
  piles.begin(5)
  for (const x of [-1, 0, 1, 4, 5]) piles.add(x, 'red')
  piles.draw(canvas, { top: 7, height: 3 })
  expect(canvas.toXml()).toBe('<path d="M0 7h2v3h-2ZM4 7h1v3h-1Z" fill="red"/>')
})

test('wrapping keeps a number with its unit, breaks long words and marks what it leaves out', () => {
  const font = { size: 10 }
  expect(wrap('waits 131 s', font, 60)).toEqual(['waits', '131 s'])
  expect(wrap('mmmmm', font, 30)).toEqual(['mmm', 'mm'])
  expect(wrap('', font, 30)).toEqual([])
  expect(['mmm', 'mmmmmmm'].map((text) => firstLine(text, font, 30))).toEqual(['mmm', 'mm…'])
})
