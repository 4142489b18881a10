// The filter controls above the event list.

import { useMemo } from 'react'
import { variantNamesOf } from '../../analysis/results/headline/variantNames.ts'
import { capitalize } from '../../base/core/text/grammar.ts'
import { DifferencesToggle } from '../results/FirstDifference.tsx'
import { type Run, useAppState } from '../state/state.ts'
import { type EventFilter, noFilter, subjectNames } from './eventList.ts'

type FiltersProps = {
  readonly run: Run
  readonly filter: EventFilter
  readonly onFilter: (filter: EventFilter) => void
  readonly onMarked: (limited: boolean) => void
}

export function Filters({ run, filter, onFilter, onMarked }: FiltersProps) {
  const names = useMemo(() => subjectNames(run), [run])
  const marked = useAppState((state) => state.view.chosen.brush !== undefined)
  const limited = filter.within !== undefined
  const active = filter.topic !== 'events' || filter.subject !== undefined || filter.variant !== undefined || limited
  return (
    <fieldset className={active ? 'filters active' : 'filters'}>
      <legend className="unseen">Filter events</legend>
      <select
        aria-label="Kind of event"
        value={filter.topic}
        onChange={(event) => onFilter({ ...filter, topic: event.target.value })}
      >
        {run.model.events.topics.map((topic) => (
          <option key={topic} value={topic}>
            {topic === noFilter.topic ? 'Main events' : capitalize(topic)}
          </option>
        ))}
      </select>
      <select
        aria-label="Component"
        value={filter.subject ?? ''}
        onChange={(event) => onFilter({ ...filter, subject: event.target.value || undefined })}
      >
        <option value="">All components</option>
        {names.map((name) => (
          <option key={name}>{name}</option>
        ))}
      </select>
      {run.variants.length > 1 && (
        <select
          aria-label="Variant"
          value={filter.variant ?? ''}
          onChange={(event) =>
            onFilter({ ...filter, variant: event.target.value === '' ? undefined : Number(event.target.value) })
          }
        >
          <option value="">All variants</option>
          {variantNamesOf(run.scenario).map((name, index) => (
            <option key={index} value={index}>
              {name}
            </option>
          ))}
        </select>
      )}
      {run.variants.length > 1 && <DifferencesToggle />}
      {marked && (
        <label className="only-marked">
          <input type="checkbox" checked={limited} onChange={(event) => onMarked(event.target.checked)} />
          Only in the marked range
        </label>
      )}
      {active && (
        <button
          type="button"
          className="link"
          onClick={() => {
            onFilter(noFilter)
            onMarked(false)
          }}
        >
          Clear filters
        </button>
      )}
    </fieldset>
  )
}
