// The layer that fills the lanes of other runs. The layout has reserved those lanes, so nothing moves when the runs arrive.

import type { Axis } from '../axis/axis.ts'
import type { Layout } from '../layout.ts'
import { type LayerHost, placedLanes, type TimelineLayer } from '../overlay/layer.ts'
import { type RunsContent, RunsLaneView } from './laneView.ts'
import './otherRuns.css'

export class OtherRunsLayer implements TimelineLayer {
  /** By variant. A view stays while its lane does, so that it keeps the focus when one of its runs is drawn. */
  private readonly views = new Map<number, RunsLaneView>()
  private contents: readonly (RunsContent | undefined)[] = []

  constructor(private readonly host: LayerHost) {}

  /** Sets the runs of each variant. Undefined leaves its lane empty. */
  show(contents: readonly (RunsContent | undefined)[]): void {
    this.contents = contents
    this.host.redraw()
  }

  grab(): undefined {
    return undefined
  }

  place(axis: Axis, layout: Layout, paleAfter = Infinity): void {
    const lanes = placedLanes(this.host).filter(({ lane }) => lane.kind === 'runs')
    for (const [variant, view] of this.views) {
      if (lanes.some(({ group }) => group === variant)) continue
      view.remove()
      this.views.delete(variant)
    }
    for (const { group, box } of lanes) {
      const view = this.views.get(group) ?? new RunsLaneView(this.host.body)
      this.views.set(group, view)
      // The other runs are about the end of the run, so they are pale until playback has come that far.
      view.update(this.contents[group], { axis, layout, box, isPale: paleAfter < Infinity })
    }
  }

  leave(): void {
    for (const view of this.views.values()) view.remove()
    this.views.clear()
  }
}
