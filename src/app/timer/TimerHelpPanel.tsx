// What one timer does, with a slider for its length. It reads no store, so the lab and the figures of Learn both show it:
//
//   <TimerHelpPanel scenario={scenario} variant={0} timer="request" grips={grips} />
//
// The texts are those that the lab declares with the timer (core/timerHelp.ts). They load when the panel first opens.

import { type ReactNode, useId } from 'react'
import { addressOfDocument } from '../../analysis/documents/address.ts'
import { documents } from '../../analysis/documents/documents.ts'
import { SOURCE_RELEASE, type TimerExample, type TimerHelp } from '../../base/core/timerHelp.ts'
import { writeHelpOfTimer } from '../../base/scenario/helpOfTimer.ts'
import { isLoaded, partOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { openInListedSystem } from '../choose/openChoice.ts'
import { DottedName, withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { useLabPart } from '../controls/useLabPart.ts'
import type { Grips } from '../picture/grips.ts'
import { navigateToScenario } from '../state/addressBar.ts'
import type { WayBack } from '../state/wayBack.ts'
import { BothSidesLink } from '../sweep/BothSidesLink.tsx'
import { openExample } from './openExample.ts'
import { TimerSlider } from './TimerSlider.tsx'
import './timerHelp.css'

type Props = {
  /** The model of its lab must be loaded. */
  readonly scenario: Scenario
  readonly variant: number
  /** The id of the timer. */
  readonly timer: string
  /** The picture's grips. The slider changes a setting as they do. */
  readonly grips: Grips
  /** The scenario only illustrates the timer, and is not the user's system. */
  readonly isIllustration?: boolean
  /** The way back from an example that the panel opens. */
  readonly wayBack?: (() => WayBack) | undefined
}

export function TimerHelpPanel({ scenario, variant, timer: id, grips, wayBack, isIllustration }: Props) {
  useLabPart(scenario.lab, 'timerHelp')
  const headingId = useId()
  const timers = partOf(scenario.lab, 'model').timers?.(scenario, variant)
  const timer = timers?.find((each) => each.id === id)
  if (!timer) return null
  const help = isLoaded(scenario.lab, 'timerHelp') ? writeHelpOfTimer(scenario, variant, timer) : undefined
  const timeout = timer.input
  const openRange = (chart: Scenario, key: string): void => {
    if (isIllustration) void openInListedSystem(scenario, key, wayBack?.())
    else void navigateToScenario(chart, { wayBack: wayBack?.() })
  }
  return (
    <section className="timer-help" aria-labelledby={headingId}>
      <TimerSlider key={`${variant} ${id}`} {...{ scenario, variant, timer, grips }}>
        <h2 id={headingId}>{timer.name}</h2>
      </TimerSlider>
      {timeout && <BothSidesLink {...{ scenario, timeout, variant }} onOpen={(chart) => openRange(chart, timeout)} />}
      {help && <HelpTexts {...{ help, wayBack }} />}
    </section>
  )
}

export function HelpTexts({ help, wayBack }: { readonly help: TimerHelp } & Pick<Props, 'wayBack'>) {
  const { sourceIn = SOURCE_RELEASE } = help
  const linkTo = (example: TimerExample | undefined): ReactNode =>
    example && (
      <button type="button" className="link" onClick={() => openExample(example, wayBack?.())}>
        {withNonBreakingSpaces(example.text)}
      </button>
    )
  const entries: readonly (readonly [term: string, content: ReactNode])[] = [
    ['Starts', help.starts],
    ['Stops', help.stops],
    ['If it expires', help.expiry],
    ['With other timers', help.relation],
    ['In the log', help.log && <samp key="log">{help.log}</samp>],
    ['Log level', help.log && help.logLevel],
    ['Too short', linkTo(help.tooShort)],
    ['Too long', linkTo(help.tooLong)],
  ]
  return (
    <>
      <dl>
        {entries.map(
          ([term, content]) =>
            content && (
              <div key={term}>
                <dt>{term}</dt>
                <dd>{typeof content === 'string' ? withNonBreakingSpaces(content) : content}</dd>
              </div>
            ),
        )}
      </dl>
      <p className="timer-origin">
        <FirstRelease {...help} />
        {help.default && withNonBreakingSpaces(` Default ${help.default}.`)}
      </p>
      <p className="timer-origin">
        Source{sourceIn && ` in ${sourceIn}`}: <DottedName text={help.source} />
      </p>
    </>
  )
}

/** `Added in Kafka 0.9 (KIP-19).` A KIP whose claims we test is a link to them. */
function FirstRelease({ since, kip }: TimerHelp) {
  const hasEntry = documents.some(({ number }) => number === kip)
  const document = kip && hasEntry ? <a href={`#${addressOfDocument(kip)}`}>{kip}</a> : kip
  if (!since) return document && <>From {document}.</>
  return (
    <>
      Added in {since}
      {document && <> ({document})</>}.
    </>
  )
}
