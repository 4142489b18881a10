import { type ReactNode, useEffect } from 'react'
import { formatCount } from '../../base/core/text/grammar.ts'
import { formatNumber } from '../../base/core/text/number.ts'
import { settingKeys } from '../../base/kafka/settings/form.ts'
import { settingTexts } from '../../base/kafka/settings/texts.ts'
import type { Lab } from '../../base/scenario/lab.ts'
import { allOf } from '../../base/scenario/labs.ts'
import { Dialog } from '../controls/Dialog.tsx'
import { closeModeledDialog } from '../state/modeledDialog.ts'
import { Evidence } from './Evidence.tsx'
import { anchorId, Fact } from './Facts.tsx'
import { allSwitchTexts } from './labTexts.ts'
import { settingCases, severalAddresses, validationCases } from './recordingCounts.ts'
import './modeled.css'

function scrollToEntry(what: string): void {
  const place = document.getElementById(anchorId(what))
  place?.scrollIntoView?.({ block: 'start' })
  place?.focus({ preventScroll: true })
}

/**
 * The "What is modeled" dialog: what is simulated, what is left out, and how it is verified. `at` is the entry to
 * scroll to.
 */
export default function Modeled({ at }: { readonly at: string }) {
  useEffect(() => {
    if (at !== '') scrollToEntry(at)
  }, [at])
  const chapters = allChapters()
  return (
    <Dialog title="What is modeled" kind="modeled" onClose={closeModeledDialog}>
      <nav aria-label="On this page">
        {chapters.map(({ title }) => (
          <button key={title} type="button" className="link" onClick={() => scrollToEntry(title)}>
            {title}
          </button>
        ))}
      </nav>
      {chapters.map(({ title, Contents }) => (
        <section key={title} aria-labelledby={anchorId(title)}>
          <h3 id={anchorId(title)} tabIndex={-1}>
            {title}
          </h3>
          <Contents />
        </section>
      ))}
    </Dialog>
  )
}

type Chapter = { readonly title: string; readonly Contents: () => ReactNode }

/** The shared chapters and those of every lab. */
function allChapters(): readonly Chapter[] {
  return [
    { title: 'Verification', Contents: Evidence },
    ...allOf('modeled').flatMap(({ chapters }) => chapters),
    { title: 'Settings', Contents: SettingFacts },
    { title: 'Behavior switches', Contents: SwitchFacts },
    { title: 'Known limitations', Contents: KnownLimitations },
  ]
}

/** Describes the evidence for a setting: recorded cases and recorded config validations, or else table tests. */
function describeSettingEvidence(key: string): string {
  const { cases = 0, values = 0 } = settingCases[key] ?? {}
  const validations = validationCases[key] ?? 0
  return [
    cases > 0 && `${formatNumber(cases)} recorded cases with ${values} different values`,
    key === 'client.dns.lookup' && `${formatNumber(severalAddresses)} recorded cases with several addresses`,
    validations > 0 && `${formatCount(validations, 'recorded validation')} by Kafka’s configuration classes`,
    cases === 0 && validations === 0 && 'table tests',
  ]
    .filter(Boolean)
    .join(', ')
}

function SettingFacts() {
  return (
    <dl>
      {settingKeys
        .filter((key) => key in settingTexts)
        .map((key) => {
          const text = settingTexts[key]
          return (
            <Fact
              key={key}
              what={key}
              code
              models={text.modeled}
              leavesOut={text.leavesOut}
              held={describeSettingEvidence(key)}
              source={text.source}
            />
          )
        })}
    </dl>
  )
}

function SwitchFacts() {
  const switches = Object.entries(Object.assign({}, ...allOf('lab').map(({ switches }) => switches)) as Lab['switches'])
  return (
    <>
      <p>
        Each release is a combination of these switches and its default settings. Recordings of real Kafka verify those
        combinations. Changing a single switch shows a hypothetical behavior that may not exist in any release.
      </p>
      <dl>
        {switches.map(([name, { label }]) => (
          <Fact key={name} what={label} models={allSwitchTexts()[name].help} source={allSwitchTexts()[name].source} />
        ))}
      </dl>
    </>
  )
}

function KnownLimitations() {
  const gaps = allOf('modeled').flatMap((lab) => lab.gaps)
  return (
    <ul>
      {gaps.map((gap) => (
        <li key={gap}>{gap}</li>
      ))}
    </ul>
  )
}
