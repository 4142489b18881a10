// A table of steps on a slide. It has the steps that fit its width, and its rows get lower before it shrinks.

import type { Snapshot } from '../../../analysis/export/snapshot.ts'
import { slideVariantsOf } from '../../../analysis/present/toldVariants.ts'
import type { StepRun } from '../../../analysis/results/steps/stepRun.ts'
import type { Range } from '../../../base/core/range.ts'
import { sum } from '../../../base/core/sum.ts'
import { type Column, isInRange, layOutSteps } from '../../steps/layout.ts'
import { GAP } from '../../steps/sizes.ts'
import type { ImageBlock } from '../block.ts'
import { headBlock, onBand, shownHeadOf } from '../heads.ts'
import { stepsBlock } from '../steps.ts'
import { LAYOUT_SIZE, type PictureVersion, type SlidePicture, withSmallerVersions } from './picture.ts'

/** The factors for the height of the rows. Below the last, a record would touch the edge of its cell. */
const STRETCHES = [1.5, 1.25, 1.1, 1, 0.9, 0.8, 0.75]
/** A cell that has its records above its role needs more of its height. */
const LEAST_STACKED_STRETCH = 0.9

export function stepsPicture(snapshot: Snapshot & StepRun): SlidePicture {
  const begun = { ...snapshot, drawn: slideVariantsOf(snapshot.drawn, snapshot.shownUntil) }
  const { range, note } = chooseSteps(begun)
  const versions = STRETCHES.map((stretch) => versionOf({ ...begun, range }, stretch))
  return { note, versions: withSmallerVersions(versions) }
}

/** Returns the time of the steps that fit side by side. They end with the step that is told, or else with the last one. */
function chooseSteps(snapshot: Snapshot & StepRun): { range: Range; note?: string } {
  const { drawn: variants, range, shownUntil } = snapshot
  const { stepMs } = snapshot.model.steps
  const layout = layOutSteps(snapshot, { variants, width: LAYOUT_SIZE.width, range, shownUntil })
  const room = LAYOUT_SIZE.width - layout.namesWidth - GAP
  const fit = (some: readonly Column[]): boolean => sum(some.map(({ width }) => width + GAP)) <= room
  const columns = layout.columns.filter(({ step }) => isInRange(step, stepMs, range))
  if (fit(columns)) return { range }

  const toldStep = Math.min(...layout.variants.map(({ lastStep }) => lastStep))
  const kept: Column[] = []
  for (const column of columns) {
    kept.push(column)
    if (fit(kept)) continue
    if (column.step > toldStep) {
      kept.pop()
      break
    }
    while (kept.length > 1 && !fit(kept)) kept.shift()
  }
  const [first, last] = [(kept[0] ?? columns[0]).step, (kept.at(-1) ?? columns[0]).step]
  const note = `Steps ${first} to ${last} of ${layout.columns.length}`
  return { range: { from: first * stepMs, to: (last + 1) * stepMs }, note }
}

function versionOf(snapshot: Snapshot & StepRun, stretch: number): PictureVersion {
  const { drawn: variants, range, was, shownUntil, scenario } = snapshot
  return {
    draw(sheet) {
      const { width, palette } = sheet
      const choice = { variants, width, range, shownUntil, stretch, showsAllSteps: true }
      if (stretch < LEAST_STACKED_STRETCH && layOutSteps(snapshot, choice).isStacked) return undefined
      const bandOf = (variant: number, left: number): ImageBlock => {
        // The remark is a paragraph.
        const head = headBlock({ ...shownHeadOf(snapshot, variant, { was }), remark: '' }, sheet, left)
        return { ...head, xml: onBand(head, head.height, sheet) }
      }
      return stepsBlock(snapshot, { ...choice, palette, cursor: scenario.view?.playhead, bandOf })
    },
  }
}
