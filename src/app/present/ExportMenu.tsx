import { useEffect, useRef, useState } from 'react'
import { errorMessage } from '../../base/core/errorMessage.ts'
import type { SvgImage } from '../../drawing/image/svg.ts'
import { copyToClipboard } from '../controls/clipboard.ts'
import { Menu } from '../controls/Menu.tsx'
import { localWarning, urlOf } from '../share/link.ts'
import { toPng } from '../share/png.ts'
import { fileName, saveFile } from '../share/saveFile.ts'
import { shownAddress } from '../state/scenarioLink.ts'
import { appState } from '../state/state.ts'
import { fitsLink } from '../state/view/storedView.ts'
import { printSlides } from './printSlides.ts'
import type { SlideOptions } from './slideImage.ts'

/** What the user can do with the slides that are presented. */
export type SlideActions = {
  /** A downloaded slide is named after it. */
  readonly title: string
  drawCurrent(options: SlideOptions): SvgImage | Promise<SvgImage>
  /** Goes through the slides, and returns to the current one. */
  drawAll(options: SlideOptions): Promise<SvgImage[]>
  /** These two add to the user's own talk, so its own slides lack them. */
  readonly addCurrent?: (() => void) | undefined
  readonly addAll?: (() => unknown) | undefined
  /** Returns the address that opens the current slide for others, if that is not the one of the page. */
  readonly sharedAddress?: (() => string) | undefined
}

type Props = { readonly index: number; readonly actions: SlideActions }

const FORMATS = {
  png: toPng,
  svg: ({ text }: SvgImage): Blob => new Blob([text], { type: 'image/svg+xml' }),
}

/** Downloads the current slide, or prints all of them. The browser's key for printing does that too. */
export function ExportMenu({ index, actions }: Props) {
  const [status, setStatus] = useState<string>()
  const download = async (format: keyof typeof FORMATS): Promise<void> => {
    const name = fileName(actions.title, `-slide-${index + 1}.${format}`)
    saveFile(name, await FORMATS[format](await actions.drawCurrent({ theme: appState().theme })))
  }
  const printAll = async (): Promise<void> => printSlides(await actions.drawAll({ theme: 'light' }))
  const copyLink = async (): Promise<void> => {
    const address = actions.sharedAddress?.() ?? shownAddress()
    if (!fitsLink(address))
      return setStatus('The slides are too long for a link. Exit, and share them as an HTML file.')
    const isCopied = (await copyToClipboard(urlOf(address))) === 'copied'
    setStatus(
      isCopied ? `Link copied. ${localWarning() ?? ''}` : 'The browser did not allow copying. Copy the address.',
    )
  }
  const attempt = (action: () => Promise<void>): void => {
    setStatus(undefined)
    action().catch((error: unknown) => setStatus(`The slides could not be exported: ${errorMessage(error)}`))
  }
  // biome-ignore lint/correctness/useExhaustiveDependencies: the status is about the slide that was shown.
  useEffect(() => setStatus(undefined), [index])
  usePrintKey(() => attempt(printAll))
  const entries = [
    { label: 'Copy the link to this slide', action: copyLink },
    { label: 'Download this slide as PNG', action: () => download('png') },
    { label: 'Download this slide as SVG', action: () => download('svg') },
    { label: 'Print all slides', action: printAll },
  ]
  if (actions.addAll) entries.push({ label: 'Add all to talk', action: async () => void (await actions.addAll?.()) })
  return (
    <>
      {status && <span role="alert">{status}</span>}
      <Menu label="Export" button="Export">
        {(close) =>
          entries.map(({ label, action }) => (
            <button
              key={label}
              type="button"
              onClick={() => {
                close()
                attempt(action)
              }}
            >
              {label}
            </button>
          ))
        }
      </Menu>
    </>
  )
}

function usePrintKey(onPress: () => void): void {
  const latest = useRef(onPress)
  latest.current = onPress
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent): void => {
      const hasModifier = event.ctrlKey || event.metaKey
      if (event.key !== 'p' || !hasModifier) return
      event.preventDefault()
      latest.current()
    }
    addEventListener('keydown', onKeyDown)
    return () => removeEventListener('keydown', onKeyDown)
  }, [])
}
