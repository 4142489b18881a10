import { OptionalField } from '../../../app/controls/OptionalField.tsx'
import { Row } from '../../../app/controls/Row.tsx'
import { faultFieldBinding } from '../../../app/scenario/form/faultPath.ts'
import { DEFAULT_EXTRA_LATENCY } from '../../../scenario/faults.ts'
import type { FaultFieldsProps } from '../../panels.ts'
import { modeledGroupFaults } from '../modeled.ts'
import type { GroupFaultKind } from '../scenario/world.ts'

/** What a fault does, and the latency of a slow link. */
export default function FaultFields({ fault, index }: FaultFieldsProps) {
  return (
    <>
      <p className="quiet kind-help">{modeledGroupFaults[fault.kind as GroupFaultKind].models}</p>
      {fault.kind === 'slow link' && (
        <Row name="Extra latency, one way">
          <OptionalField
            {...faultFieldBinding(index, 'slower')}
            field="slower"
            label="Extra latency, one way"
            placeholder={String(DEFAULT_EXTRA_LATENCY)}
            value={fault.slower}
          />
        </Row>
      )}
    </>
  )
}
