// The pasted text, and links to its lines.

import { type ClipboardEvent, useEffect, useRef } from 'react'
import { focusUnlessTouch } from '../../../app/controls/focus.ts'
import { MarkLayer } from './MarkLayer.tsx'
import { editCheck, useDoctor, useMarkedLines } from './state.ts'
import { TextExcerpt } from './TextExcerpt.tsx'
import './textBox.css'

const ID = 'doctor-text'
/** A browser needs seconds to lay out a text box with megabytes of text. */
const MAX_SHOWN_LENGTH = 256_000
const PLACEHOLDER = `Paste here, or drop a file:

.properties
Environment variables
YAML, JSON, HOCON or Terraform
Source code
An error, a stack trace or a log`

export function TextBox() {
  const text = useDoctor((state) => state.text)
  return text.length > MAX_SHOWN_LENGTH ? <TextExcerpt text={text} /> : <EditableText text={text} />
}

function EditableText({ text }: { readonly text: string }) {
  const box = useRef<HTMLTextAreaElement>(null)
  useEffect(() => {
    if (box.current?.value === '') focusUnlessTouch(box.current)
  }, [])
  return (
    <div className="text-box">
      <MarkLayer {...{ text, box }} />
      <textarea
        id={ID}
        ref={box}
        aria-label="Your text: a configuration or log"
        // A browser may save form values to disk, and send text to a spelling or translation service.
        autoComplete="off"
        spellCheck={false}
        translate="no"
        autoCapitalize="off"
        autoCorrect="off"
        placeholder={PLACEHOLDER}
        value={text}
        onPaste={handlePaste}
        onChange={({ target }) =>
          text === '' ? editCheck({ text: target.value, name: undefined }, 0) : editCheck({ text: target.value })
        }
      />
    </div>
  )
}

function handlePaste(event: ClipboardEvent<HTMLTextAreaElement>): void {
  const box = event.currentTarget
  const pasted = event.clipboardData.getData('text/plain')
  if (pasted.length <= MAX_SHOWN_LENGTH) return
  event.preventDefault()
  const { value, selectionStart, selectionEnd } = box
  editCheck({ text: value.slice(0, selectionStart) + pasted + value.slice(selectionEnd) })
}

/** Scrolls to a line and selects it. The marks stay. Lines count from 1. */
export function LineLink({ line }: { readonly line: number | undefined }) {
  if (!line) return null
  return (
    <button type="button" className="link doctor-line" onClick={() => selectLine(line)}>
      Line {line}
    </button>
  )
}

function selectLine(line: number): void {
  useMarkedLines.setState({ revealed: { line } })
  const box = document.getElementById(ID)
  if (!(box instanceof HTMLTextAreaElement)) return
  const lines = box.value.split('\n', line)
  const end = lines.join('\n').length
  box.setSelectionRange(end - (lines.at(-1)?.length ?? 0), end)
  box.focus()
}
