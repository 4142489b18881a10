import { addressOfFigure } from '../../../analysis/learn/figures/address.ts'
import type { FigureState } from '../../../analysis/learn/figures/state.ts'
import { figureImageOf } from '../../../drawing/image/figure.ts'
import type { SvgImage } from '../../../drawing/image/svg.ts'
import { copyImage, copyText, linkCopy } from '../../share/copies.ts'
import { type Download, pngDownload } from '../../share/downloads.ts'
import { localWarning } from '../../share/link.ts'
import { pageAddress } from '../../share/pageAddress.ts'
import { toPng } from '../../share/png.ts'
import ShareMenu, { type ShareMenuItem } from '../../share/ShareMenu.tsx'
import { documentOptions } from '../../share/snapshot.ts'
import { appState, type StoredRun } from '../../state/state.ts'

/** `run` is undefined while the figure has not run with this state. */
type Props = { readonly close: () => void; readonly state: FigureState; readonly run: StoredRun | undefined }

/** The contents of a figure's Share menu: its link and its image. */
export default function FigureShareMenu({ close, state, run }: Props) {
  const url = `${pageAddress()}#${addressOfFigure(state)}`
  const link: ShareMenuItem = { ...linkCopy, copy: () => copyText(url, ['Link copied.', localWarning()]) }
  if (!run) return <ShareMenu close={close} entries={[link]} />
  const image = (): SvgImage =>
    figureImageOf(run, state, { url, date: documentOptions().date, theme: appState().theme })
  const png: Download = {
    label: pngDownload.label,
    purpose: 'The figure as a file',
    ending: '.png',
    source: 'draft',
    place: 3,
    title: run.scenario.title,
    contents: () => toPng(image()),
  }
  const copy: ShareMenuItem = {
    label: 'Copy image',
    purpose: 'For a chat or a document',
    source: 'draft',
    place: 2,
    copy: () => copyImage(image(), png),
  }
  return <ShareMenu close={close} entries={[link, copy, png]} />
}
