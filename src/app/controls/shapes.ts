// Shows shapes in an SVG element, without a React render.

import { select } from 'd3'
import { type Palette, palettes } from '../../drawing/svg/palette.ts'
import type { Shape } from '../../drawing/svg/shapes.ts'

/** The page's own colors, which follow its theme. */
export const palette = Object.fromEntries(
  Object.keys(palettes.light).map((name) => [name, `var(--${name})`]),
) as Palette

/** Changes only what differs, because any change of an SVG element costs a layout. */
function update(
  element: SVGElement,
  { attributes, text, label }: Shape<object>,
  before: Shape<object> | undefined,
): void {
  for (const name in attributes) {
    const value = attributes[name]
    if (value !== before?.attributes[name]) element.setAttribute(name, String(value ?? ''))
  }
  if (label !== before?.label) element.setAttribute('aria-label', label ?? '')
  if (text !== before?.text) element.textContent = text ?? ''
}

function create(svg: SVGSVGElement, { tag, target }: Shape<object>): SVGElement {
  const element = document.createElementNS(svg.namespaceURI, tag) as SVGElement
  element.setAttribute(target ? 'role' : 'aria-hidden', target ? 'button' : 'true')
  // A link is no tab stop, because the nodes at its ends offer its faults too.
  if (target) element.tabIndex = 'link' in target ? -1 : 0
  return element
}

/** The shape that each element shows. */
const shown = new WeakMap<Element, Shape<object>>()

export function joinShapes<Target extends object>(
  svg: SVGSVGElement,
  shapes: readonly Shape<Target>[],
  onPick?: (target: Target, event: Event) => void,
): void {
  const onInput = (event: Event, { target }: Shape<Target>): void => {
    if (!target || (event instanceof KeyboardEvent && !['Enter', ' '].includes(event.key))) return
    event.preventDefault()
    onPick?.(target, event)
  }
  select(svg)
    .selectChildren<SVGElement, Shape<Target>>()
    .data(shapes, ({ key }) => key)
    .join((enter) => enter.append((shape) => create(svg, shape)).on('click keydown', onInput))
    .each(function (shape) {
      update(this, shape, shown.get(this))
      shown.set(this, shape)
    })
}

/** Shapes are laid out for a font size of 16 px. A picture grows with the font size of its element. */
export const fontScaleOf = (element: Element): number =>
  Number(/^[\d.]+(?=px)/.exec(getComputedStyle(element).fontSize)?.[0] ?? 16) / 16
