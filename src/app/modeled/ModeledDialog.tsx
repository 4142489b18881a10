import { type ReactNode, useEffect } from 'react'
import { counted } from '../../core/text/grammar.ts'
import { grouped } from '../../core/text/number.ts'
import { type SettingKey, settingKeys } from '../../kafka/settings/form.ts'
import { modelledSettings } from '../../kafka/settings/modeled.ts'
import { settingText } from '../../kafka/settings/texts.ts'
import { type LabBehavior, loadedLabs } from '../../labs/lab.ts'
import { allSwitchTexts, modeledByLabs } from '../../labs/modeled.ts'
import { Sheet } from '../controls/Dialog.tsx'
import { closeModelled } from '../state/modeledDialog.ts'
import { Evidence } from './Evidence.tsx'
import { Fact, placeOf } from './Facts.tsx'
import { settingCases, severalAddresses, verdictCases } from './recordingCounts.ts'

function goTo(what: string): void {
  const place = document.getElementById(placeOf(what))
  place?.scrollIntoView?.({ block: 'start' })
  place?.focus({ preventScroll: true })
}

/** Chapter by chapter: what is simulated, what is left out, and what holds it to the real thing. `at`: what it opens at. */
export default function Modelled({ at }: { readonly at: string }) {
  useEffect(() => {
    if (at !== '') goTo(at)
  }, [at])
  const chapters = chaptersOfAll()
  return (
    <Sheet title="What is modelled, and what is not" kind="modelled" onClose={closeModelled}>
      <nav aria-label="On this page">
        {chapters.map(({ title }) => (
          <button key={title} type="button" className="link" onClick={() => goTo(title)}>
            {title}
          </button>
        ))}
      </nav>
      {chapters.map(({ title, Contents }) => (
        <section key={title} aria-labelledby={placeOf(title)}>
          <h3 id={placeOf(title)} tabIndex={-1}>
            {title}
          </h3>
          <Contents />
        </section>
      ))}
    </Sheet>
  )
}

type Chapter = { readonly title: string; readonly Contents: () => ReactNode }

/** The chapters of all labs between what they share. */
function chaptersOfAll(): readonly Chapter[] {
  return [
    { title: 'What holds it', Contents: Evidence },
    ...modeledByLabs.flatMap(({ chapters }) => chapters),
    { title: 'Settings', Contents: SettingFacts },
    { title: 'Rules one by one', Contents: SwitchFacts },
    { title: 'Known gaps', Contents: Gaps },
  ]
}

/** `1,410 recorded cases with 8 values; 11 verdicts of Kafka’s own`. */
function settingHeldBy(key: string): string {
  const { cases: stood = 0, values = 0 } = settingCases[key] ?? {}
  const verdicts = verdictCases[key] ?? 0
  return [
    stood > 0 && `${grouped(stood)} recorded cases with ${values} values of it`,
    key === 'client.dns.lookup' && `${grouped(severalAddresses)} recorded cases with several addresses`,
    verdicts > 0 && `${counted(verdicts, 'verdict')} of Kafka’s own configuration classes`,
    stood === 0 && verdicts === 0 && 'tables of tests',
  ]
    .filter(Boolean)
    .join('; ')
}

function SettingFacts() {
  return (
    <dl>
      {settingKeys.map((key) => {
        const text = settingText(key)
        return (
          <Fact
            key={key}
            what={key}
            code
            models={modelledSettings[key as SettingKey]}
            leavesOut={text?.leavesOut}
            held={settingHeldBy(key)}
            source={text?.source ?? ''}
          />
        )
      })}
    </dl>
  )
}

function SwitchFacts() {
  const switches = Object.entries(
    Object.assign({}, ...loadedLabs().map(({ behavior }) => behavior.switches)) as LabBehavior['switches'],
  )
  return (
    <>
      <p>
        A release is a row of these rules and a column of defaults. The recordings hold each row as a whole; a rule that
        is set by itself is a what-if that no release ever was.
      </p>
      <dl>
        {switches.map(([name, { label }]) => (
          <Fact key={name} what={label} models={allSwitchTexts[name].help} source={allSwitchTexts[name].source} />
        ))}
      </dl>
    </>
  )
}

function Gaps() {
  const gaps = modeledByLabs.flatMap((lab) => lab.gaps)
  return (
    <ul>
      {gaps.map((gap) => (
        <li key={gap}>{gap}</li>
      ))}
    </ul>
  )
}
