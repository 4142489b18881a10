import { Events } from '../events/Events.tsx'
import { Why } from './Why.tsx'

/** Why it happened, what is armed, and all of it as a list; one of the two where there is no room for both. */
export default function WhyAndEvents({ only }: { readonly only?: 'reasons' | 'list' }) {
  return (
    <>
      {only !== 'list' && <Why />}
      {only !== 'reasons' && <Events />}
    </>
  )
}
