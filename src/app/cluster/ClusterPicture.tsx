// Draws the cluster of a variant at an instant, at most once per frame and without a React render.

import { useLayoutEffect, useRef } from 'react'
import type { ClusterFit } from '../../drawing/cluster/fit.ts'
import { drawCluster } from '../../drawing/cluster/picture.ts'
import type { ClickTarget } from '../../drawing/cluster/shapes.ts'
import type { ClusterState, createClusterStateReader } from '../../drawing/cluster/state.ts'
import { joinShapes, palette } from '../controls/shapes.ts'
import { stateReaderIn } from '../state/clusters.ts'
import type { StoredRun } from '../state/state.ts'

/** Tells the picture what to show, and when that has changed. */
export type PictureSource = {
  read(
    stateAt: ReturnType<typeof createClusterStateReader>,
    variant: number,
  ): { readonly state: ClusterState; readonly node?: string | undefined }
  subscribe(changed: () => void): () => void
}

type Props = {
  readonly run: StoredRun
  readonly variant: number
  readonly source: PictureSource
  readonly fit: ClusterFit
  /** Without it, the picture is an image with a description. */
  readonly onPick?: ((target: ClickTarget, event: Event) => void) | undefined
}

export function ClusterPicture({ run, variant, source, fit, onPick }: Props) {
  const picture = useRef<SVGSVGElement>(null)
  const pick = useRef(onPick)
  pick.current = onPick
  useLayoutEffect(() => {
    const svg = picture.current
    if (!svg) return undefined
    const stateAt = stateReaderIn(run, variant)
    let frame = 0
    const set = (name: string, value: string): void => {
      if (svg.getAttribute(name) !== value) svg.setAttribute(name, value)
    }
    const draw = (): void => {
      frame = 0
      const { state, node } = source.read(stateAt, variant)
      const { shapes, height } = drawCluster(state, { ...fit, palette, node })
      set('width', `${(fit.width * fit.scale) / 16}em`)
      set('height', `${(height * fit.scale) / 16}em`)
      set('viewBox', `0 0 ${fit.width} ${height}`)
      if (pick.current) return joinShapes(svg, shapes, (target, event) => pick.current?.(target, event))
      set('aria-label', shapes.flatMap(({ label }) => label ?? []).join('. '))
      joinShapes(
        svg,
        shapes.filter(({ target }) => !target),
      )
    }
    const schedule = (): void => {
      frame ||= requestAnimationFrame(draw)
    }
    const unsubscribe = source.subscribe(schedule)
    draw()
    return () => {
      unsubscribe()
      cancelAnimationFrame(frame)
    }
  }, [run, variant, source, fit])
  return (
    <svg className="cluster-picture" role={onPick ? 'group' : 'img'} aria-label="State at the cursor" ref={picture} />
  )
}
