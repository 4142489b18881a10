import { shownTitle } from '../../base/scenario/shownTitle.ts'
import { escapeXml } from '../../drawing/svg/xml.ts'
import { layoutOf } from '../../drawing/timeline/layout.ts'
import type { AppState } from '../state/state.ts'
import { activeOverlay } from '../state/view/view.ts'
import { visibleLanes } from '../state/view/visibleLanes.ts'
import { urlOf } from './link.ts'

/** The room for title, answer, axis and legend in a frame that is 800 px wide, in pixels. */
const HEIGHT_AROUND_LANES = 260
/** The room for the head of a variant, or for the line of one that is not drawn. */
const HEIGHT_OF_HEAD = 36
/** The bands above the cluster, and the lanes below it. */
const HEIGHT_OF_STRIP = 150

/** The HTML that shows a link in another page. */
export function embedCode(state: AppState, link: string): string {
  const src = escapeXml(urlOf(link, '?embed'))
  const title = escapeXml(`Timeout Lab: ${shownTitle(state.draft.scenario) || 'Untitled scenario'}`)
  const options = {
    header: 0,
    overlay: activeOverlay(state),
    faults: visibleLanes(state).faults,
  }
  const picture = state.view.chosen.tab
    ? document.querySelector('.messages-picture, .cluster-picture, .sweep')?.clientHeight
    : undefined
  const height =
    HEIGHT_AROUND_LANES +
    HEIGHT_OF_HEAD * state.draft.scenario.variants.length +
    (picture ? picture + HEIGHT_OF_STRIP : layoutOf(visibleLanes(state).groups, options).height)
  return `<iframe src="${src}" title="${title}" width="100%" height="${height}" style="border:0" loading="lazy"></iframe>`
}
