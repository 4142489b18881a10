// Draws the cluster of a variant at the cursor, at most once per frame and without a React render.

import { select } from 'd3'
import { useLayoutEffect, useRef } from 'react'
import { drawCluster } from '../../cluster/picture.ts'
import type { Shape, Target } from '../../cluster/shapes.ts'
import { stateReader } from '../../cluster/state.ts'
import type { Palette } from '../../image/palette.ts'
import { palettes } from '../../image/palette.ts'
import type { Attributes } from '../../image/xml.ts'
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
    const sentence = (row: number): string => run.model.events.sentence(run.traces[variant], row)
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
      svg.setAttribute('height', String(Math.ceil(height)))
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

/** The attributes that each element was last given. Comparing them costs less than setting them. */
const applied = new WeakMap<Element, Attributes>()

function join(svg: SVGSVGElement, shapes: readonly Shape[], onPick: (target: Target) => void): void {
  const onInput = (event: Event, { target }: Shape): void => {
    if (!target || (event instanceof KeyboardEvent && !['Enter', ' '].includes(event.key))) return
    event.preventDefault()
    onPick(target)
  }
  select(svg)
    .selectChildren<SVGElement, Shape>()
    .data(shapes, ({ key }) => key)
    .join((enter) =>
      enter
        .append(({ tag }) => document.createElementNS(svg.namespaceURI, tag) as SVGElement)
        .on('click keydown', onInput),
    )
    .each(function ({ attributes, text, target, label }) {
      // A link is no tab stop, because the nodes at its ends offer its faults too.
      const role = target
        ? { role: 'button', tabindex: 'link' in target ? -1 : 0, 'aria-label': label }
        : { 'aria-hidden': 'true' }
      const [before, now] = [applied.get(this), { ...attributes, ...role }]
      for (const [name, value] of Object.entries(now))
        if (value !== undefined && value !== before?.[name]) this.setAttribute(name, String(value))
      applied.set(this, now)
      if (text !== undefined && text !== this.textContent) this.textContent = text
    })
}
