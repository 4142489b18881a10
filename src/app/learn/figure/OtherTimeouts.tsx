// The timeouts without a lane: their names below a figure, and the help of the selected one beside it.

import { useId } from 'react'
import { otherHelp, otherHelpOfLibrdkafka } from '../../../analysis/learn/figures/otherHelp.ts'
import type { OtherTimeout } from '../../../analysis/learn/figures/others.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { SOURCE_RELEASE } from '../../../base/core/timerHelp.ts'
import { usesLibrdkafka } from '../../../base/kafka/clients.ts'
import { writeHelpOfTimer } from '../../../base/scenario/helpOfTimer.ts'
import { isLoaded, partOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { DottedName } from '../../controls/RichTextView.tsx'
import { useLabPart } from '../../controls/useLabPart.ts'
import type { WayBack } from '../../state/wayBack.ts'
import { HelpTexts } from '../../timer/TimerHelpPanel.tsx'
import './otherTimeouts.css'

type ListProps = {
  readonly others: readonly OtherTimeout[]
  /** The id of the selected timer. */
  readonly selected: string
  readonly onSelect: (id: string) => void
}

export function OtherTimeouts({ others, selected, onSelect }: ListProps) {
  const labelId = useId()
  return (
    <fieldset className="other-timeouts" aria-labelledby={labelId}>
      <span id={labelId}>Other timeouts:</span>
      {others.map(({ id, name }) => (
        <button key={id} type="button" className="link" aria-pressed={id === selected} onClick={() => onSelect(id)}>
          {name}
        </button>
      ))}
    </fieldset>
  )
}

type HelpProps = {
  readonly scenario: Scenario
  readonly other: OtherTimeout
  readonly wayBack?: (() => WayBack) | undefined
}

export function OtherTimeoutHelp({ scenario, other: { id, name, keys, isSimulated }, wayBack }: HelpProps) {
  useLabPart(scenario.lab, 'timerHelp')
  const headingId = useId()
  const timers = partOf(scenario.lab, 'model').timers?.(scenario, 0)
  const timer = timers?.find((each) => each.id === id)
  const labHelp = (): ReturnType<typeof writeHelpOfTimer> =>
    timer ? writeHelpOfTimer(scenario, 0, timer) : partOf(scenario.lab, 'timerHelp')?.(scenario, 0)[id]
  const isLibrdkafka = usesLibrdkafka(scenario.variants[0], 'producer')
  const ownHelps = isLibrdkafka ? otherHelpOfLibrdkafka : otherHelp
  const ownHelp = Object.hasOwn(ownHelps, id) ? ownHelps[id] : undefined
  const help = ownHelp ?? (isLoaded(scenario.lab, 'timerHelp') ? labHelp() : undefined)
  const status = isSimulated
    ? capitalize(timer?.absence ?? 'it has no lane in this figure')
    : 'Not simulated in this figure'
  return (
    <section className="timer-help" aria-labelledby={headingId}>
      <header>
        <h2 id={headingId}>{name}</h2>
        {keys.map((key) => (
          <code key={key}>
            <DottedName text={key} />
          </code>
        ))}
        <p className="quiet">
          {status}.{ownHelp && !isLibrdkafka && ` The text describes ${SOURCE_RELEASE}.`}
        </p>
      </header>
      {help && <HelpTexts {...{ help, wayBack }} />}
    </section>
  )
}
