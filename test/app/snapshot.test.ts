// The command must draw what the page shows for the same scenario.

import { expect, test } from 'vitest'
import type { Snapshot } from '../../src/analysis/export/snapshot.ts'
import { snapshotOf } from '../../src/analysis/export/snapshotOf.ts'
import { currentSnapshot } from '../../src/app/share/snapshot.ts'
import { navigateToScenario } from '../../src/app/state/addressBar.ts'
import type { View } from '../../src/base/scenario/declared/view.ts'
import { labOf } from '../../src/base/scenario/labs.ts'
import { labs } from '../support/labs.ts'
import { openLab, shown } from '../support/page.ts'

const views: readonly (View | undefined)[] = [
  undefined,
  { from: 1, to: 3, selected: [1, 5], axis: 'linear', allMessages: true },
  { playhead: 2, overlay: [1, 0], allLanes: true, selected: [0, 9_000_000] },
]

const viewIn = ({ scenario, traces, groups, variants, ...view }: Snapshot) => ({
  ...view,
  shown: view.shown.map(({ lanes }) => lanes.map(({ id }) => id)),
})

test.each(labs)('a snapshot of the $name lab has the view that the page opens with', async ({ name }) => {
  for (const view of views) {
    const scenario = { ...labOf({ lab: name }).presets[0].scenario, seed: 7, ...(view && { view }) }
    openLab(labOf({ lab: 'client' }).blank)
    await navigateToScenario(scenario)
    const inPage = currentSnapshot()
    const { url, date, groups } = inPage
    const variants = shown().variants.map((output, variant) => ({ ...output, group: groups[variant] }))
    expect(viewIn(snapshotOf({ ...shown(), scenario, variants }, { url, date }))).toEqual(viewIn(inPage))
  }
})
