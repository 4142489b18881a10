import { Events } from '../events/Events.tsx'
import { Why } from './Why.tsx'

/** The Why and Events panels. `only` selects one when there is no room for both. */
export default function WhyAndEvents({ only }: { readonly only?: 'reasons' | 'list' }) {
  return (
    <>
      {only !== 'list' && <Why />}
      {only !== 'reasons' && <Events />}
    </>
  )
}
