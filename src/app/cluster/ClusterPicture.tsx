// Draws the cluster of a variant at the cursor, at most once per frame and without a React render.

import { select } from 'd3'
import { useLayoutEffect, useRef } from 'react'
import { drawCluster } from '../../cluster/picture.ts'
import type { Shape, Target } from '../../cluster/shapes.ts'
import { stateReader } from '../../cluster/state.ts'
import type { Palette } from '../../image/palette.ts'
import { palettes } from '../../image/palette.ts'
import { clusterIn } from '../state/clusters.ts'
import type { Run } from '../state/state.ts'
import { appState, useAppState } from '../state/state.ts'
import { exactCursor } from '../state/view/playback.ts'

type Props = { readonly run: Run; readonly variant: number; onPick(target: Target): void }

/** The page's own colors, which follow its theme. */
const palette = Object.fromEntries(Object.keys(palettes.light).map((name) => [name, `var(--${name})`])) as Palette
/** In pixels, until the picture is measured. */
const USUAL_WIDTH = 340

export function ClusterPicture({ run, variant, onPick }: Props) {
  const picture = useRef<SVGSVGElement>(null)
  const pick = useRef(onPick)
  pick.current = onPick
  useLayoutEffect(() => {
    const svg = picture.current
    if (!svg) return undefined
    const stateAt = stateReader(clusterIn(run, variant))
    let last = { row: -1, sentence: '' }
    const sentence = (row: number): string => {
      if (row !== last.row) last = { row, sentence: run.model.events.sentence(run.traces[variant], row) }
      return last.sentence
    }
    let [frame, width] = [0, svg.clientWidth || USUAL_WIDTH]
    const draw = (): void => {
      frame = 0
      const state = appState()
      const { shapes, height } = drawCluster(stateAt(exactCursor(state), state), {
        width,
        palette,
        sentence,
        node: state.node,
      })
      if (svg.getAttribute('height') !== String(height)) svg.setAttribute('height', String(height))
      join(svg, shapes, (target) => pick.current(target))
    }
    const schedule = (): void => {
      frame ||= requestAnimationFrame(draw)
    }
    const resized = new ResizeObserver(() => {
      width = svg.clientWidth || width
      schedule()
    })
    resized.observe(svg)
    const unsubscribe = useAppState.subscribe(schedule)
    draw()
    return () => {
      unsubscribe()
      resized.disconnect()
      cancelAnimationFrame(frame)
    }
  }, [run, variant])
  // biome-ignore lint/a11y/useSemanticElements: an SVG cannot be a fieldset.
  return <svg className="cluster-picture" role="group" aria-label="State at the cursor" ref={picture} />
}

/** Changes only what differs, because any change of an SVG element costs a layout. */
function update(element: SVGElement, { attributes, text, label }: Shape, before: Shape | undefined): void {
  for (const name in attributes) {
    const value = attributes[name]
    if (value !== before?.attributes[name]) element.setAttribute(name, String(value ?? ''))
  }
  if (label !== before?.label) element.setAttribute('aria-label', label ?? '')
  if (text !== before?.text) element.textContent = text ?? ''
}

function create(svg: SVGSVGElement, { tag, target }: Shape): SVGElement {
  const element = document.createElementNS(svg.namespaceURI, tag) as SVGElement
  element.setAttribute(target ? 'role' : 'aria-hidden', target ? 'button' : 'true')
  // A link is no tab stop, because the nodes at its ends offer its faults too.
  if (target) element.tabIndex = 'link' in target ? -1 : 0
  return element
}

/** The shape that each element shows. */
const shown = new WeakMap<Element, Shape>()

function join(svg: SVGSVGElement, shapes: readonly Shape[], onPick: (target: Target) => void): void {
  const onInput = (event: Event, { target }: Shape): void => {
    if (!target || (event instanceof KeyboardEvent && !['Enter', ' '].includes(event.key))) return
    event.preventDefault()
    onPick(target)
  }
  select(svg)
    .selectChildren<SVGElement, Shape>()
    .data(shapes, ({ key }) => key)
    .join((enter) => enter.append((shape) => create(svg, shape)).on('click keydown', onInput))
    .each(function (shape) {
      update(this, shape, shown.get(this))
      shown.set(this, shape)
    })
}
