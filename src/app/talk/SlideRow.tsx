// One slide in the list of a talk.

import { arrayOf } from '../../base/core/arrays.ts'
import { excerpt, sanitizeText } from '../../base/scenario/parse/reader.ts'
import { sanitizeLines } from '../../base/talk/link.ts'
import {
  type AddressSlide,
  describeDamage,
  linesOfText,
  MAX_CAPTION_LENGTH,
  MAX_TEXT_LENGTH,
  type TalkSlide,
  type TextSlide,
} from '../../base/talk/talk.ts'
import { Icon } from '../controls/Icon.tsx'
import { navigate, navigateToAddress } from '../state/addressBar.ts'
import { readAddress } from '../state/route.ts'

export type SlideEdits = {
  /** The number of slides in the talk. */
  readonly count: number
  type(slide: TalkSlide): void
  /** `index` is the place that the slide then has, from 0. */
  moveTo(index: number): void
  remove(): void
}

type Props<Slide> = {
  /** That of the talk. */
  readonly name: string
  readonly index: number
  readonly slide: Slide
  /** Only the user's own talk has them. */
  readonly edits?: SlideEdits | undefined
}

export function SlideRow({ name, index, slide, edits }: Props<TalkSlide>) {
  const number = index + 1
  function open({ address }: AddressSlide): void {
    const label = name ? `The talk, slide ${number}` : `Your talk, slide ${number}`
    void navigateToAddress(readAddress(address), { wayBack: { page: 'talk', talk: name, label } })
  }
  return (
    <li className="card">
      {edits ? (
        <select
          aria-label={`Place of slide ${number}`}
          title="Move this slide"
          value={index}
          onChange={({ target }) => edits.moveTo(Number(target.value))}
        >
          {arrayOf(edits.count, (place) => (
            <option key={place} value={place}>
              {place + 1}
            </option>
          ))}
        </select>
      ) : (
        <span className="talk-number">{number}</span>
      )}
      <div className="talk-words">
        {'damaged' in slide && <p className="complaint">{describeDamage(index)}</p>}
        {'heading' in slide && <TextWords {...{ name, index, slide, edits }} />}
        {'address' in slide && <AddressWords {...{ name, index, slide, edits }} />}
      </div>
      <div className="talk-actions">
        <button
          type="button"
          className="link"
          aria-label={`Show slide ${number}`}
          title="Present from this slide"
          onClick={() => void navigate({ screen: 'talk', talk: name, slide: index })}
        >
          Show
        </button>
        {'address' in slide && (
          <button
            type="button"
            className="link"
            aria-label={`Open slide ${number}`}
            title="Open it with all its settings"
            onClick={() => open(slide)}
          >
            Open
          </button>
        )}
        {edits && (
          <button
            type="button"
            className="icon bare"
            aria-label={`Delete slide ${number}`}
            title="Delete this slide"
            onClick={edits.remove}
          >
            <Icon name="remove" />
          </button>
        )}
      </div>
    </li>
  )
}

function TextWords({ index, slide, edits }: Props<TextSlide>) {
  if (!edits)
    return (
      <>
        <strong>{slide.heading}</strong>
        <p className="quiet">{linesOfText(slide.text).join(' ')}</p>
      </>
    )
  return (
    <>
      <input
        type="text"
        aria-label={`Heading of slide ${index + 1}`}
        placeholder="Heading"
        maxLength={MAX_CAPTION_LENGTH}
        value={slide.heading}
        onChange={({ target }) => edits.type({ ...slide, heading: sanitizeText(target.value) })}
      />
      <textarea
        aria-label={`Text of slide ${index + 1}`}
        placeholder="A few lines of text"
        rows={3}
        maxLength={MAX_TEXT_LENGTH}
        value={slide.text}
        onChange={({ target }) => edits.type({ ...slide, text: sanitizeLines(target.value) })}
      />
    </>
  )
}

function AddressWords({ index, slide, edits }: Props<AddressSlide>) {
  const { address, caption = '', label, sentence } = slide
  return (
    <>
      {!edits && caption && <strong>{caption}</strong>}
      <p className={caption && !edits ? 'quiet' : undefined}>
        {[label, sentence].filter(Boolean).join(': ') || `#${excerpt(address)}`}
      </p>
      {edits && (
        <input
          type="text"
          aria-label={`Caption of slide ${index + 1}`}
          placeholder="Your caption (optional)"
          maxLength={MAX_CAPTION_LENGTH}
          value={caption}
          onChange={({ target }) => edits.type({ ...slide, caption: sanitizeText(target.value) })}
        />
      )}
    </>
  )
}
