// A table of steps on a slide. Its rows get lower before a variant is left out.

import type { Snapshot } from '../../../analysis/export/snapshot.ts'
import { begunVariantsOf } from '../../../analysis/present/toldVariants.ts'
import type { StepRun } from '../../../analysis/results/steps/stepRun.ts'
import { layOutSteps } from '../../steps/layout.ts'
import type { ImageBlock } from '../block.ts'
import { headBlock, onBand, shownHeadOf } from '../heads.ts'
import { stepsBlock } from '../steps.ts'
import { type PictureVersion, type SlidePicture, withFewerVariants } from './picture.ts'

/** The factors for the height of the rows. Below the last, a record would touch the edge of its cell. */
const STRETCHES = [1.5, 1.25, 1.1, 1, 0.9, 0.8, 0.75]
/** A cell that has its records above its role needs more of its height. */
const LEAST_STACKED_STRETCH = 0.9

export function stepsPicture(snapshot: Snapshot & StepRun): SlidePicture {
  const begun = { ...snapshot, drawn: begunVariantsOf(snapshot.drawn, snapshot.shownUntil) }
  const versions = withFewerVariants(begun).flatMap((shown) => STRETCHES.map((stretch) => versionOf(shown, stretch)))
  return { versions }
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
