// Findings and upgrade changes, each with its severity and its run.

import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react'
import { revealAndFocus } from '../../../app/controls/focus.ts'
import { RichTextView } from '../../../app/controls/RichTextView.tsx'
import { ProposalVerdict } from '../../../app/results/ProposalVerdict.tsx'
import { navigateToScenario } from '../../../app/state/addressBar.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { toPlainText } from '../../../base/core/text/richText.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { FindingSeverity } from '../check.ts'
import { chooseFindingScenario, comparesWithFix, splitMergedFinding } from '../findingPicture.ts'
import { linkLabelOf } from '../formats/format.ts'
import { nameOf } from '../names.ts'
import type { ReportedFinding, SectionReport, UpgradeChange } from '../report.ts'
import { FindingPicture } from './findings/FindingPicture.tsx'
import { FixBox, verifications } from './findings/FixBox.tsx'
import { useFindingMarks } from './findings/useFindingMarks.ts'
import { shownDiagnosis, useDoctor } from './state.ts'
import { LineLink } from './TextBox.tsx'
import './findings/findings.css'

export { Diff } from './findings/FixBox.tsx'

const tones: Record<FindingSeverity, string> = { broken: 'bad', risky: 'kernel', notable: 'setting', fine: 'good' }

export function SeverityLabel({ severity }: { readonly severity: FindingSeverity }) {
  return <span className={`doctor-severity tone-${tones[severity]}`}>{severity}</span>
}

/** The findings of 1 section of the report. Only the first problem is open, and only an open one runs its picture. */
export function Findings({ findings }: { readonly findings: readonly ReportedFinding[] }) {
  return findings.map((finding, index) => (
    <JoinedFinding key={`${finding.id} ${index}`} finding={finding} isFirst={index === 0} />
  ))
}

/** The findings that the same change resolves follow within the first, each with its own run. */
function JoinedFinding({ finding, isFirst }: { readonly finding: ReportedFinding; readonly isFirst: boolean }) {
  const report = useDoctor((state) => state.report)
  const [first, ...others] = useMemo(() => splitMergedFinding(finding), [finding])
  const sections = useMemo(() => {
    const all = report?.sections ?? []
    return [...all.filter(({ findings }) => findings.includes(finding)), ...all]
  }, [report, finding])
  return (
    <FindingRow finding={first} sections={sections} startsOpen={isFirst && finding.severity !== 'fine'}>
      {others.map((other) => (
        <FindingRow key={other.id} finding={other} sections={sections} startsOpen={false} />
      ))}
    </FindingRow>
  )
}

type RowProps = {
  readonly finding: ReportedFinding
  /** That of the finding comes first. */
  readonly sections: readonly SectionReport[]
  readonly startsOpen: boolean
  readonly children?: ReactNode
}

function FindingRow({ finding, sections, startsOpen, children }: RowProps) {
  const {
    severity,
    title,
    problem,
    sentence,
    line,
    scenario,
    fix,
    diff,
    caveat,
    comparison,
    withFix = [],
    doubt,
  } = finding
  const [chosen, setChosen] = useState<boolean>()
  const isOpen = chosen ?? startsOpen
  const shown = useMemo(() => chooseFindingScenario(finding), [finding])
  useFindingMarks(finding, sections.at(0)?.section, isOpen)
  // The picture of both runs has the figures of the sentences, so those are folded away.
  const isDrawn = comparesWithFix(finding)
  const explanation = (
    <p>
      <RichTextView richText={sentence} />
    </p>
  )
  const notes = [isDrawn && doubt, finding.noFix, finding.noRun].filter(Boolean).join(' ')
  return (
    <details
      className="doctor-fold finding"
      open={isOpen}
      onToggle={({ target, currentTarget }) => {
        if (target === currentTarget && currentTarget.open !== isOpen) setChosen(currentTarget.open)
      }}
    >
      <summary>
        <SeverityLabel severity={severity} />{' '}
        <span className="finding-title">{severity === 'fine' ? title : problem}</span>{' '}
        {line && <span className="finding-line">line {line}</span>}
      </summary>
      <div className="finding-body">
        {!isDrawn && explanation}
        {fix && diff && (
          <FixBox
            {...{ fix, diff }}
            section={sections.at(0)?.section}
            says={isDrawn ? (caveat ?? '') : toPlainText(withFix)}
          />
        )}
        {fix && comparison && (
          <ProposalVerdict proposal={{ comparison }} isShown={isOpen} hasOnlyCost onOpen={openFromCheck} />
        )}
        {isOpen && shown && <FindingPicture {...{ finding, sections }} scenario={shown} />}
        {notes && <p className="doctor-note">{notes}</p>}
        {scenario && <RunButton scenario={scenario} className="link finding-lab" label="Open in the lab" />}
        <details className="more">
          <summary>{isDrawn ? 'Explanation, rule and source' : 'Rule and source'}</summary>
          {isDrawn && explanation}
          {isDrawn && withFix.length > 0 && (
            <p>
              With the fix: <RichTextView richText={withFix} />
            </p>
          )}
          <p>{finding.rule}</p>
          <p className="doctor-note">
            {fix && verifications[fix.verifiedBy]} Source of the rule: {finding.source}. This check is named “
            {nameOf(finding.id)}”. {line && 'In your text: '}
            <LineLink line={line} />
          </p>
        </details>
      </div>
      {children}
    </details>
  )
}

/** The changes that need no action are collapsed. */
export function UpgradeChanges({ changes }: { readonly changes: readonly UpgradeChange[] }) {
  const harmless = changes.filter(({ severity }) => severity === 'fine')
  return (
    <>
      <ChangeList changes={changes.filter((change) => !harmless.includes(change))} />
      {harmless.length > 0 && (
        <details className="more">
          <summary>{formatCount(harmless.length, 'change')} for your information</summary>
          <ChangeList changes={harmless} />
        </details>
      )}
    </>
  )
}

function ChangeList({ changes }: { readonly changes: readonly UpgradeChange[] }) {
  return (
    <ul className="doctor-list">
      {changes.map(({ severity, sentence, line, scenario }, index) => (
        <li key={index}>
          {severity !== 'fine' && <SeverityLabel severity={severity} />}
          <p>
            <RichTextView richText={sentence} /> <LineLink line={line} />{' '}
            {scenario && <RunButton scenario={scenario} className="link" />}
          </p>
        </li>
      ))}
    </ul>
  )
}

function openFromCheck(scenario: Scenario): void {
  useDoctor.setState({ openedRun: scenario })
  const label = shownDiagnosis(useDoctor.getState()) ? 'Your log' : 'Your configuration'
  void navigateToScenario(scenario, { wayBack: { page: 'check', label, loadedAt: performance.timeOrigin } })
}

/** Leaves the check for a lab. When the user returns, the check continues at this button. */
export function RunButton({
  scenario,
  className,
  label = linkLabelOf(scenario),
}: {
  readonly scenario: Scenario
  readonly className?: string
  readonly label?: string
}) {
  const button = useRef<HTMLButtonElement>(null)
  useEffect(() => {
    if (useDoctor.getState().openedRun === scenario)
      requestAnimationFrame(() => revealAndFocus(button.current ?? undefined))
  }, [scenario])
  return (
    <button type="button" ref={button} className={className} onClick={() => openFromCheck(scenario)}>
      {label}
    </button>
  )
}
