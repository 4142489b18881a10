// The filter controls above the event list. At first only the kind of event is in view, and any filter that is in use.

import { useMemo, useState } from 'react'
import { variantNamesOf } from '../../analysis/results/headline/variantNames.ts'
import { capitalize } from '../../base/core/text/grammar.ts'
import type { StoredRun } from '../state/state.ts'
import { type EventFilter, mainEvents, noFilter, subjectNames } from './eventList.ts'

type FiltersProps = {
  readonly run: StoredRun
  readonly filter: EventFilter
  readonly onFilter: (filter: EventFilter) => void
}

export function Filters({ run, filter, onFilter }: FiltersProps) {
  const names = useMemo(() => subjectNames(run), [run])
  const isNarrowed = filter.subject !== undefined || filter.variant !== undefined
  const active = filter.topic !== mainEvents.topic || isNarrowed
  const [isUnfolded, setUnfolded] = useState(false)
  const showsAll = isUnfolded || isNarrowed
  return (
    <fieldset className={active ? 'filters active' : 'filters'}>
      <legend className="unseen">Filter events</legend>
      <select
        aria-label="Kind of event"
        value={filter.topic}
        onChange={(event) => onFilter({ ...filter, topic: event.target.value })}
      >
        <option value={mainEvents.topic}>Main events</option>
        {run.model.events.topics.map((topic) => (
          <option key={topic} value={topic}>
            {topic === noFilter.topic ? 'Main and routine events' : capitalize(topic)}
          </option>
        ))}
      </select>
      <button
        type="button"
        className="link"
        aria-expanded={showsAll}
        disabled={isNarrowed}
        onClick={() => setUnfolded(!isUnfolded)}
      >
        More filters
      </button>
      {showsAll && (
        <div className="more-filters">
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
        </div>
      )}
      {active && (
        <button type="button" className="link" onClick={() => onFilter(mainEvents)}>
          Clear filters
        </button>
      )}
    </fieldset>
  )
}
