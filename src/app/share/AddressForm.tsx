import { type FormEvent, useId, useState } from 'react'
import { ADDRESS_RULE, parseAddress } from '../../base/scenario/link/address.ts'
import { focusOnMount } from './focusOnMount.ts'
import { chooseAddress, chosenAddress, defaultAddress } from './pageAddress.ts'

/** Asks for the address where the team hosts the page. */
export function AddressForm({ onSaved }: { readonly onSaved: () => void }) {
  const id = useId()
  const [text, setText] = useState(chosenAddress)
  const [isInvalid, setInvalid] = useState(false)
  const save = (event: FormEvent): void => {
    event.preventDefault()
    const address = text.trim() === '' ? '' : parseAddress(text)
    if (address === undefined) return setInvalid(true)
    chooseAddress(address)
    onSaved()
  }
  return (
    <form className="share-address" onSubmit={save}>
      <label htmlFor={id}>Address of your team’s Timeout Lab</label>
      <input
        id={id}
        type="text"
        inputMode="url"
        ref={focusOnMount}
        value={text}
        placeholder="https://example.org/timeout-lab/"
        aria-invalid={isInvalid}
        onChange={({ target }) => setText(target.value)}
      />
      {isInvalid && <p role="alert">It {ADDRESS_RULE}</p>}
      <small>
        All links that you copy in this browser will use this address. If the field is empty, they use{' '}
        {defaultAddress()}. To host the page, run <code>timeout-lab site DIR</code> and publish that folder.
      </small>
      <button type="submit" className="primary">
        Save
      </button>
    </form>
  )
}
