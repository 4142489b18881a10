import { NumberControl, NumberControlGroup } from '../../../app/controls/NumberControl.tsx'
import { OrphanedFaultsNotice, RunLengthControl, SeedControl } from '../../../app/scenario/form/WorldFields.tsx'
import { useAppState } from '../../../app/state/state.ts'
import { setSeed, setWorld } from '../../../scenario/edit/edit.ts'
import { groupControls } from './controls.ts'

/** The form for a group's consumers, records and network. */
export default function WorldPanel() {
  const scenario = useAppState((state) => state.draft.scenario)
  return (
    <section className="part" aria-labelledby="world">
      <h3 id="world">Group and network</h3>
      <NumberControlGroup>
        {Object.values(groupControls).map(({ valueIn, ...control }) => (
          <NumberControl key={control.path} {...control} value={valueIn(scenario)} />
        ))}
        <OrphanedFaultsNotice />
        <NumberControl
          label="Latency, one way"
          field="latency"
          path="world.latency"
          value={scenario.world.latency}
          range={[0, 1000]}
          help="The time that a message takes between a consumer and the coordinator."
          change={(latency) => (before) => setWorld(before, { latency })}
        />
        <SeedControl
          path="seed"
          seed={scenario.seed}
          help="Decides the random choices, such as when each consumer sends its heartbeats and which partitions it gets. The same seed gives the same run."
          change={(next) => (before) => setSeed(before, next)}
        />
        <RunLengthControl until={scenario.until} most={3_600_000} />
      </NumberControlGroup>
    </section>
  )
}
