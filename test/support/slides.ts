// Measures an exported slide from its SVG text, in the pixels of a slide that is 1280 px wide.

import type { SvgImage } from '../../src/drawing/image/svg.ts'
import { widthInImage } from '../../src/drawing/svg/interWidths.ts'

const WIDTH = 1280
const HEIGHT = 720
const LEAST_FONT_SIZE = 16

type Box = { left: number; right: number; top: number; bottom: number }
type SlideText = Box & { content: string; size: number; isCredit: boolean; isInPicture: boolean }
type Context = { x: number; y: number; scale: number; isInPicture: boolean; isClipped: boolean }

const attributesOf = (tag: string): Record<string, string> =>
  Object.fromEntries([...tag.matchAll(/([\w-]+)="([^"]*)"/g)].map((match) => match.slice(1)))

function enter(outer: Context, attributes: Record<string, string>): Context {
  const [, kind, list = ''] = /(\w+)\((.*)\)/.exec(attributes.transform ?? '') ?? []
  const values = list.split(' ').map(Number)
  const transforms = { translate: [1, ...values], scale: [values[0], 0, 0], matrix: [values[3], values[4], values[5]] }
  const [scale, x, y] = transforms[kind] ?? [1, 0, 0]
  return {
    x: outer.x + x * outer.scale,
    y: outer.y + y * outer.scale,
    scale: outer.scale * scale,
    isInPicture: outer.isInPicture || attributes.class === 'picture',
    isClipped: outer.isClipped || 'clip-path' in attributes,
  }
}

const place = ({ x, y, scale }: Context, box: Box): Box => ({
  left: x + box.left * scale,
  right: x + box.right * scale,
  top: y + box.top * scale,
  bottom: y + box.bottom * scale,
})

function measureText(context: Context, attributes: Record<string, string>, inner: string): SlideText {
  const spans = [...inner.matchAll(/<tspan([^>]*)>([^<]*)/g)].map(([, tag, text]) => ({ ...attributesOf(tag), text }))
  const pieces = spans.length > 0 ? spans : [{ ...attributes, text: inner }]
  const x = Number(attributes.x)
  let end = x
  for (const piece of pieces) {
    const font = { size: Number(piece['font-size']), isBold: piece['font-weight'] === 'bold' }
    end = Number(piece.x ?? end) + widthInImage(piece.text.replace(/&\w+;/g, '"'), font)
  }
  const shift = (end - x) * ({ middle: 0.5, end: 1 }[attributes['text-anchor']] ?? 0)
  const size = Math.min(...pieces.map((piece) => Number(piece['font-size'])))
  const y = Number(attributes.y)
  return {
    ...place(context, { left: x - shift, right: end - shift, top: y - 0.8 * size, bottom: y + 0.2 * size }),
    content: pieces.map(({ text }) => text).join(''),
    size: size * context.scale,
    isCredit: attributes.class === 'credit',
    isInPicture: context.isInPicture,
  }
}

/** Returns the texts, and the rectangles that no path clips. */
function partsOf({ text: svg }: SvgImage): { texts: SlideText[]; rects: Box[] } {
  const viewWidth = Number(/viewBox="0 0 (\S+)/.exec(svg)[1])
  const contexts: Context[] = [{ x: 0, y: 0, scale: WIDTH / viewWidth, isInPicture: false, isClipped: false }]
  const texts: SlideText[] = []
  const rects: Box[] = []
  for (const [tag, inner] of svg.matchAll(/<\/g>|<g [^>]*>|<rect [^>]*>|<text [^>]*>(.*?)<\/text>/g)) {
    const attributes = attributesOf(tag.slice(0, tag.indexOf('>')))
    const context = enter(contexts.at(-1), attributes)
    if (tag === '</g>') contexts.pop()
    else if (tag.startsWith('<text')) texts.push(measureText(context, attributes, inner))
    else if (tag.startsWith('<g') && !tag.endsWith('/>')) contexts.push(context)
    else if (tag.startsWith('<rect') && !context.isClipped) {
      const [left, top, width, height] = ['x', 'y', 'width', 'height'].map((key) => Number(attributes[key] ?? 0))
      rects.push(place(context, { left, top, right: left + width, bottom: top + height }))
    }
  }
  return { texts, rects }
}

export const textsOfSlide = (slide: SvgImage): SlideText[] => partsOf(slide).texts

const isOutside = ({ left, right, top, bottom }: Box): boolean =>
  !(left > -1 && top > -1 && right < WIDTH + 1 && bottom < HEIGHT + 1)

export function flawsOfSlide(slide: SvgImage, leastSizeInPicture = LEAST_FONT_SIZE): string[] {
  const { texts, rects } = partsOf(slide)
  const [viewWidth, viewHeight] = /viewBox="0 0 (\S+) (\S+)"/.exec(slide.text).slice(1).map(Number)
  const flaws: string[] = []
  if (slide.width !== WIDTH || slide.height !== HEIGHT || 9 * viewWidth !== 16 * viewHeight)
    flaws.push(`The slide measures ${slide.width}x${slide.height}.`)
  if (!texts.some(({ isInPicture }) => isInPicture)) flaws.push('The slide has no picture.')
  for (const text of texts) {
    const leastSize = text.isInPicture ? leastSizeInPicture : LEAST_FONT_SIZE
    if (!text.isCredit && !(text.size > leastSize - 0.01)) flaws.push(`"${text.content}" has ${text.size} px.`)
    if (isOutside(text)) flaws.push(`"${text.content}" is outside.`)
  }
  for (const rect of rects.filter(isOutside)) flaws.push(`A rectangle is outside: ${JSON.stringify(rect)}`)
  return flaws
}
