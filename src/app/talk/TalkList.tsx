// Lists the slides of a talk. The user's own can be changed here, and any other can be copied.

import { useCallback, useEffect, useRef, useState } from 'react'
import { sanitizeText } from '../../base/scenario/parse/reader.ts'
import type { DecodedTalk } from '../../base/talk/link.ts'
import {
  EMPTY_TALK,
  MAX_CAPTION_LENGTH,
  MAX_SLIDES,
  type Talk,
  type TalkSlide,
  titleOfTalk,
} from '../../base/talk/talk.ts'
import { Menu } from '../controls/Menu.tsx'
import { HeaderActions } from '../frame/HeaderActions.tsx'
import { LoadNotices } from '../frame/Notices.tsx'
import { useDocumentTitle } from '../frame/useDocumentTitle.ts'
import ShareMenu from '../share/ShareMenu.tsx'
import { navigateToTalk } from '../state/addressBar.ts'
import { startPresenting } from '../state/presentation.ts'
import { reportDrawn } from '../state/run.ts'
import { setShareStatus } from '../state/shareStatus.ts'
import { addSlides } from './addSlides.ts'
import { openSlides } from './openSlides.ts'
import { setOwnTalk, useOwnTalk } from './ownTalk.ts'
import { type SlideEdits, SlideRow } from './SlideRow.tsx'
import { listShareEntries } from './shareEntries.ts'
import { useOpened } from './useOpened.ts'
import './talk.css'

/** `name` is empty for the user's own talk. */
export function TalkList({ name, read }: { readonly name: string; readonly read: DecodedTalk }) {
  const talk = 'talk' in read ? read.talk : EMPTY_TALK
  useDocumentTitle(name ? titleOfTalk(talk) : 'Your talk')
  useEffect(() => reportDrawn(), [])
  return (
    <main className="talk" tabIndex={-1}>
      <LoadNotices />
      {talk.slides.length > 0 && (
        <HeaderActions>
          <div className="share">
            <Menu label="Share" button="Share" className="primary">
              {(close) => <ShareMenu close={close} entries={listShareEntries(name, talk)} />}
            </Menu>
          </div>
        </HeaderActions>
      )}
      {'problem' in read && (
        <p className="notice fail" role="alert">
          {read.problem}
        </p>
      )}
      {name === '' && <OwnTalk talk={talk} />}
      {name !== '' && 'talk' in read && <OtherTalk name={name} talk={talk} />}
    </main>
  )
}

const PresentButton = ({ talk }: { readonly talk: Talk }) => (
  <button type="button" className="primary" disabled={talk.slides.length === 0} onClick={startPresenting}>
    Present
  </button>
)

function OtherTalk({ name, talk }: { readonly name: string; readonly talk: Talk }) {
  const hasOwnSlides = useOwnTalk(({ slides }) => slides.length > 0)
  const opened = useOpened(useCallback(() => openSlides(talk.slides), [talk.slides]))
  const isDamaged = (index: number): boolean => opened !== undefined && 'isDamaged' in opened[index]
  function copy(): void {
    const intactSlides = talk.slides.filter((_, index) => !isDamaged(index))
    if (!addSlides(intactSlides, talk.title)) return
    // The list shows the new slides, so it needs no confirmation.
    setShareStatus(undefined)
    void navigateToTalk()
  }
  return (
    <>
      <div className="talk-head">
        <h1>{titleOfTalk(talk)}</h1>
        <PresentButton talk={talk} />
        <button type="button" onClick={copy}>
          {hasOwnSlides ? 'Add all to your talk' : 'Copy and change'}
        </button>
      </div>
      <ol className="talk-slides">
        {talk.slides.map((slide, index) => (
          <SlideRow key={index} name={name} index={index} slide={isDamaged(index) ? { damaged: '' } : slide} />
        ))}
      </ol>
    </>
  )
}

function OwnTalk({ talk }: { readonly talk: Talk }) {
  const { title, slides } = talk
  // Typing has the browser's own Undo, so only the changes of the list are kept.
  const [past, setPast] = useState<readonly { readonly talk: Talk; readonly what: string }[]>([])
  const list = useRef<HTMLOListElement>(null)
  const [focused, setFocused] = useState<{ readonly index: number; readonly selector: string }>()
  useEffect(() => {
    if (focused) list.current?.children[focused.index]?.querySelector<HTMLElement>(focused.selector)?.focus()
  }, [focused])

  function change(what: string, changed: Talk): void {
    setPast([...past, { talk, what }])
    setOwnTalk(changed)
  }
  function undo(): void {
    setOwnTalk(past[past.length - 1].talk)
    setPast(past.slice(0, -1))
  }
  /** Undo would lose the new words. */
  function type(changed: Talk): void {
    setPast([])
    setOwnTalk(changed)
  }
  function insertText(index: number): void {
    change(`Added slide ${index + 1}.`, { title, slides: slides.toSpliced(index, 0, { heading: '', text: '' }) })
    setFocused({ index, selector: 'input' })
  }
  const editsOf = (slide: TalkSlide, index: number): SlideEdits => ({
    count: slides.length,
    type: (typed) => type({ title, slides: slides.with(index, typed) }),
    moveTo(to) {
      change(`Moved slide ${index + 1} to ${to + 1}.`, {
        title,
        slides: slides.toSpliced(index, 1).toSpliced(to, 0, slide),
      })
      setFocused({ index: to, selector: 'select' })
    },
    remove() {
      change(`Deleted slide ${index + 1}.`, { title, slides: slides.toSpliced(index, 1) })
      setFocused({ index: Math.min(index, slides.length - 2), selector: 'button' })
    },
  })
  const last = past.at(-1)
  return (
    <>
      <div className="talk-head">
        <h1 className="unseen">Your talk</h1>
        <input
          type="text"
          aria-label="Title of the talk"
          placeholder="The title of your talk"
          maxLength={MAX_CAPTION_LENGTH}
          value={title}
          onChange={({ target }) => type({ title: sanitizeText(target.value), slides })}
        />
        <PresentButton talk={talk} />
      </div>
      <p className="quiet">
        Click <strong>Add to talk</strong> in an example, a comparison, a claim, a lesson or the figure of timers, also
        while you present it. In a small window, it is in the menu. This browser keeps your talk.
      </p>
      <ol className="talk-slides" ref={list}>
        {slides.map((slide, index) => (
          <SlideRow key={index} name="" index={index} slide={slide} edits={editsOf(slide, index)} />
        ))}
      </ol>
      <div className="talk-foot">
        <button type="button" disabled={slides.length >= MAX_SLIDES} onClick={() => insertText(slides.length)}>
          Add a text slide
        </button>
        <p role="status">
          {last?.what}{' '}
          {last && (
            <button type="button" className="link" onClick={undo}>
              Undo
            </button>
          )}
        </p>
        {slides.length > 0 && (
          <button type="button" className="link" onClick={() => change('Deleted the talk.', EMPTY_TALK)}>
            Delete the talk
          </button>
        )}
      </div>
    </>
  )
}
