// Draws the cluster of a variant at an instant, at most once per frame and without a React render.

import { useLayoutEffect, useRef } from 'react'
import { drawCluster } from '../../drawing/cluster/picture.ts'
import type { Target } from '../../drawing/cluster/shapes.ts'
import type { ClusterState } from '../../drawing/cluster/state.ts'
import { stateReader } from '../../drawing/cluster/state.ts'
import { fontScaleOf, joinShapes, palette } from '../controls/shapes.ts'
import { clusterIn } from '../state/clusters.ts'
import type { Run } from '../state/state.ts'

/** Tells the picture what to show, and when that has changed. */
export type PictureSource = {
  read(stateAt: ReturnType<typeof stateReader>): { readonly state: ClusterState; readonly node?: string | undefined }
  subscribe(changed: () => void): () => void
}

type Props = {
  readonly run: Run
  readonly variant: number
  readonly source: PictureSource
  /** Without it, the picture is an image with a description. */
  onPick?(target: Target): void
}

/** In pixels, until the picture is measured. */
const USUAL_WIDTH = 340

export function ClusterPicture({ run, variant, source, onPick }: Props) {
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
    let [frame, room, scale] = [0, svg.clientWidth || USUAL_WIDTH, fontScaleOf(svg)]
    const set = (name: string, value: string): void => {
      if (svg.getAttribute(name) !== value) svg.setAttribute(name, value)
    }
    const draw = (): void => {
      frame = 0
      const { state, node } = source.read(stateAt)
      const width = room / scale
      const { shapes, height } = drawCluster(state, { width, palette, sentence, node })
      set('height', String(height * scale))
      set('viewBox', `0 0 ${width} ${height}`)
      if (pick.current) return joinShapes(svg, shapes, (target) => pick.current?.(target))
      set('aria-label', shapes.flatMap(({ label }) => label ?? []).join('. '))
      joinShapes(
        svg,
        shapes.filter(({ target }) => !target),
      )
    }
    const schedule = (): void => {
      frame ||= requestAnimationFrame(draw)
    }
    const resized = new ResizeObserver(() => {
      ;[room, scale] = [svg.clientWidth || room, fontScaleOf(svg)]
      schedule()
    })
    resized.observe(svg)
    const unsubscribe = source.subscribe(schedule)
    draw()
    return () => {
      unsubscribe()
      resized.disconnect()
      cancelAnimationFrame(frame)
    }
  }, [run, variant, source])
  return (
    <svg className="cluster-picture" role={onPick ? 'group' : 'img'} aria-label="State at the cursor" ref={picture} />
  )
}
