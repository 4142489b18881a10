import { Choice } from '../../../app/controls/Choice.tsx'

type Props = { readonly newProducer: true | undefined; readonly onChange: (newProducer: true | undefined) => void }

/** Selects whether the producer still needs its producer ID. */
export function ProducerRow({ newProducer, onChange }: Props) {
  return (
    <>
      <Choice
        name="Producer"
        value={newProducer ? 'new' : 'running'}
        choices={[
          ['running', 'has been running'],
          ['new', 'is new'],
        ]}
        onChoose={(next) => onChange(next === 'new' || undefined)}
      />
      <p className="quiet kind-help">
        {newProducer
          ? 'With idempotence, it requests a producer ID first. Until it has one, no record is sent or expires.'
          : 'With idempotence, it already has its producer ID.'}
      </p>
    </>
  )
}
