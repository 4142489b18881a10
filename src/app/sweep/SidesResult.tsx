import { sidesAnswersOf } from '../../analysis/sweep/sides/answer/answer.ts'
import { ticketSectionsOf } from '../../analysis/sweep/sides/answer/ticket.ts'
import type { Sides } from '../../analysis/sweep/sides/tradeOff.ts'
import type { Sweep } from '../../analysis/sweep/sweep.ts'

export function SidesResult({ sweep }: { readonly sweep: Sweep; readonly sides: Sides }) {
  return sidesAnswersOf(sweep)
    .flatMap(ticketSectionsOf)
    .map(({ heading, items }, index) => (
      <div key={index} className="part">
        <h3>{heading}</h3>
        {items.map(({ text }) => (
          <p key={text}>{text}</p>
        ))}
      </div>
    ))
}
