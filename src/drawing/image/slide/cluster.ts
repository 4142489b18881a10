// The cluster on a slide: the variants side by side. Sizes are in pixels.

import type { Snapshot } from '../../../analysis/export/snapshot.ts'
import { slideVariantsOf } from '../../../analysis/present/toldVariants.ts'
import type { HeadContent } from '../../../analysis/results/headline/heads.ts'
import { formatShortInstant } from '../../../analysis/results/text/instantText.ts'
import { formatList } from '../../../base/core/text/grammar.ts'
import { readSelectedNode } from '../../../base/scenario/faultFields.ts'
import { buildCluster } from '../../cluster/build.ts'
import { readableWidth } from '../../cluster/layout/layout.ts'
import { drawCluster, usualHeight } from '../../cluster/picture.ts'
import { type ClusterState, createClusterStateReader } from '../../cluster/state.ts'
import { STILL_CURSOR_OFFSET_MS } from '../../cluster/stillCursor.ts'
import { shapesToXml } from '../../svg/shapes.ts'
import { MARGIN, moved } from '../block.ts'
import { hidesFuture } from '../headline.ts'
import { onBand, shownHeadOf, tallest } from '../heads.ts'
import { slideHeadBlock } from './head.ts'
import { type PictureVersion, type SlidePicture, withSmallerVersions, ZOOMS } from './picture.ts'
import { withPlainCards } from './plainCards.ts'
import type { SlideWords } from './words.ts'

const SPACE_BELOW_HEAD = 8
/** The space between the bands of two variants. */
const GUTTER = 4
/** An enlarged picture keeps this many times its readable width, for whole sentences and the labels of messages. */
const SPACIOUS = 1.5

export function clusterPicture(snapshot: Snapshot, { namesTime }: Pick<SlideWords, 'namesTime'>): SlidePicture {
  const { scenario, drawn, shownUntil, cursor } = snapshot
  if (!shownUntil) {
    const note = namesTime ? undefined : `The state at ${formatShortInstant(scenario, cursor)}`
    return { note, versions: withSmallerVersions(listVersions(snapshot)) }
  }
  // The variants share the cursor, so while they are told in turn, only the last one is drawn. The caption has its time.
  return { versions: listVersions({ ...snapshot, drawn: slideVariantsOf(drawn, shownUntil).slice(-1) }) }
}

function listVersions(snapshot: Snapshot): PictureVersion[] {
  const { scenario, groups, cursor, drawn } = snapshot
  const { hideRoutine } = scenario.view ?? {}
  const node = readSelectedNode(scenario)
  const instantOf = (variant: number, offset: number): number =>
    Math.max(Math.min(cursor + offset, snapshot.shownUntil?.[variant] ?? Infinity), 0)
  const wholeStates = drawn.map((variant) => {
    const stateAt = createClusterStateReader(buildCluster(snapshot, variant, groups[variant]))
    return stateAt(instantOf(variant, STILL_CURSOR_OFFSET_MS), { hideRoutine })
  })
  const states = withPlainCards(wholeStates)
  const contents = drawn.map((variant) => {
    const head = shownHeadOf(snapshot, variant, { at: instantOf(variant, 0) })
    // A system to break has its figures in the headline.
    return hidesFuture(snapshot) ? { ...head, figures: [] } : head
  })
  const whole = ZOOMS.map((zoom) => versionOf({ states, contents, node }, zoom))
  if (drawn.length > 1) return whole
  const shortened = listCardsToOmit(states[0]).map((names) =>
    versionOf({ states: [withoutCards(states[0], names)], contents, node, omitted: names }, 1),
  )
  return [...whole, ...shortened]
}

/** Returns the names of the cards to leave out in each attempt: the controller above the servers, and then the last server too. */
function listCardsToOmit({ nodes }: ClusterState): string[][] {
  const candidates = ['top', 'middle'].map((place) => nodes.findLast(({ node }) => node.place === place)?.node.name)
  const names = candidates.filter((name) => name !== undefined)
  return names.map((_, n) => names.slice(0, n + 1))
}

function withoutCards(state: ClusterState, names: readonly string[]): ClusterState {
  const isKept = (name: string | undefined): boolean => name === undefined || !names.includes(name)
  const nodes = state.nodes
    .filter(({ node }) => isKept(node.name))
    .map((shown) => ({
      ...shown,
      card: { ...shown.card, sections: shown.card.sections.filter(({ peer }) => isKept(peer)) },
    }))
  return { ...state, nodes }
}

/** `states` and `contents` have an entry for each variant. `node` is the selected card, and `omitted` are those that are left out. */
type Stage = {
  readonly states: readonly ClusterState[]
  readonly contents: readonly HeadContent[]
  readonly node: string | undefined
  readonly omitted?: readonly string[]
}

function versionOf({ states, contents, node, omitted }: Stage, zoom: number): PictureVersion {
  const neededWidth = Math.max(...states.map(readableWidth))
  const remark = omitted && `Not shown: ${formatList(omitted)}`
  return {
    zoom,
    draw(sheet, room) {
      const column = sheet.width / states.length
      const width = column - 2 * MARGIN
      const band = { ...sheet, width: states.length > 1 ? column - GUTTER : column }
      const heads = contents.map((head) => slideHeadBlock(head, band, remark))
      const top = tallest(heads) + SPACE_BELOW_HEAD
      const height = room - top
      const isRoomy = width >= SPACIOUS * neededWidth && states.every((state) => usualHeight(state, width) <= height)
      if (zoom > 1 && !isRoomy) return undefined
      if (width < neededWidth && states.length > 1) return undefined
      const drawings = states.map((state) => drawCluster(state, { width, height, palette: sheet.palette, node }))
      const parts = drawings.map(({ shapes }, n) => {
        const content = onBand(heads[n], tallest(heads), band) + moved(shapesToXml(shapes), MARGIN, top)
        return moved(content, n * column, 0)
      })
      return { xml: parts.join('\n'), height: top + Math.max(...drawings.map((drawing) => drawing.height)) }
    },
  }
}
