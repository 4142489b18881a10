import { Fact, Facts } from '../../../app/modeled/Facts.tsx'
import type { Modeled } from '../../panels.ts'
import { switchTexts } from '../behavior/switchTexts.ts'
import { groupLimitations, modeledGroup, modeledGroupFaults } from '../modeled.ts'

/** What the group model covers and what it leaves out. */
export const modeled: Modeled = {
  chapters: [
    { title: 'Consumer groups', Contents: () => <Facts facts={modeledGroup} /> },
    { title: 'Consumer faults', Contents: GroupFaultFacts },
  ],
  switches: switchTexts,
  gaps: groupLimitations,
}

function GroupFaultFacts() {
  return (
    <dl>
      {Object.values(modeledGroupFaults).map(({ title, models }) => (
        <Fact key={title} what={title} models={models} />
      ))}
    </dl>
  )
}
