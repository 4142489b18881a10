import { type ReactNode, useState } from 'react'
import { addFault } from '../../base/scenario/edit/edit.ts'
import {
  kindsToAdd,
  listSubjectsAt,
  preselectClickedSubject,
  preselectSubject,
} from '../../base/scenario/faultChoices.ts'
import type { FaultSubject } from '../../base/scenario/faultKind.ts'
import { type FaultSite, faultsInForce } from '../../base/scenario/faultSubjects.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { limits } from '../../base/scenario/limits.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { formatInField } from '../controls/fieldUnits.ts'
import { type FaultMenuRequest, instantAfterShown } from '../state/faultMenu.ts'
import { useAppState } from '../state/state.ts'
import { type FinishMenu, KindChoice, Repair, SubjectChoice, showEditAt } from './MenuParts.tsx'
import {
  listMenuFields,
  type MenuField,
  readMenuFields,
  readStart,
  START_FIELD,
  type TypedTexts,
} from './menuFields.ts'

type Props = { readonly request: FaultMenuRequest; readonly site: FaultSite; readonly finish: FinishMenu }

const ALL_NODES = 'all nodes'

const isNode = ({ fields }: FaultSubject): boolean => fields.node !== undefined

function withAllNodes<Subject extends FaultSubject>(
  scenario: Scenario,
  subjects: readonly Subject[],
): readonly Subject[] {
  const { ownSystem, host } = labOf(scenario)
  const nodes = subjects.filter(isNode)
  if (!ownSystem?.offersAllNodes || nodes.length < 2) return subjects
  return [...subjects, { ...nodes[0], id: ALL_NODES, name: `all ${host}s`, fields: {} }]
}

/** The part of the fault menu that starts a fault, or repairs one. */
export function NewFault({ request, site, finish }: Props) {
  const scenario = useAppState((state) => state.draft.scenario)
  const subjects = listSubjectsAt(scenario, site)
  const [chosen, setChosen] = useState(request.subject)
  const [texts, setTexts] = useState<TypedTexts>({ at: formatInField(request.at, 's') })
  const start = readStart(texts)
  const at = 'value' in start ? start.value : request.at
  const faultsOf = ({ id }: FaultSubject): number[] => faultsInForce(scenario, { ...site, subjects: [id] }, at)
  // A click in Cluster has named the node and the moment.
  const isClicked = request.details !== undefined
  // It is that of the time at which the menu opens, so that typing another time does not change the node.
  const preselected = (isClicked ? preselectClickedSubject : preselectSubject)(scenario, site, request.at)
  const offered = isClicked || site.link ? subjects : withAllNodes(scenario, subjects)
  const subject = offered.find(({ id }) => id === chosen) ?? preselected
  if (!subject) return null
  const targets = subject.id === ALL_NODES ? subjects.filter(isNode) : [subject]

  const kinds = kindsToAdd(scenario, site, targets[0], at)
  const fields = isClicked ? [] : listMenuFields(labOf(scenario), subject.kinds)
  const typed = readMenuFields(fields, texts, at)
  const problem = 'problem' in start ? start.problem : typed.problem
  const isFull = scenario.world.faults.length + targets.length > limits.faults
  const add = (kind: string): void => {
    // A time that the menu shows is kept to the millisecond.
    const startAt = isClicked ? instantAfterShown(at) : at
    const shared = { ...site.link, ...typed.values, at: startAt, on: true }
    showEditAt(startAt)
    const faults = targets.map(({ fields }) => {
      const ownValues = labOf(scenario).faults[kind].valuesFor?.(scenario, fields.node ?? 0)
      return { kind, node: 0, ...ownValues, ...fields, ...shared }
    })
    finish((before) => faults.reduce((after, fault) => addFault(after, fault), before))
  }
  const renderField = ({ name, label, usualMs }: MenuField): ReactNode => (
    <label key={name}>
      {label}
      <span className="field">
        <input
          type="text"
          className="number"
          inputMode="decimal"
          aria-label={label}
          autoComplete="off"
          placeholder={name === 'length' ? 'no end' : formatInField(usualMs, 's')}
          value={texts[name] ?? formatInField(usualMs, 's')}
          onChange={({ target }) => setTexts({ ...texts, [name]: target.value })}
        />
        <span className="unit">s</span>
      </span>
    </label>
  )
  return (
    <>
      <SubjectChoice subjects={offered} chosen={[subject.id]} at={at} onChoose={({ id }) => setChosen(id)} />
      {!isClicked && <div className="fault-times">{[START_FIELD, ...fields].map(renderField)}</div>}
      {problem && (
        <p role="alert">
          {problem.what} {problem.hint}
        </p>
      )}
      {isFull && <p>A scenario can have {limits.faults} faults. Remove one to add another.</p>}
      {(isClicked ? subjects : targets).map((each) => (
        <Repair key={each.id} name={site.link ? 'the link' : each.name} faults={faultsOf(each)} {...{ at, finish }} />
      ))}
      <KindChoice
        kinds={kinds}
        hasLength={typed.values.until !== undefined}
        disabled={isFull || problem !== undefined}
        isLink={site.link !== undefined}
        onChoose={add}
      />
    </>
  )
}
