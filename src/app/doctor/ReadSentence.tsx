// How the text was read, as a sentence whose values are changed in place.

import { type ReactNode, useId, useState } from 'react'
import { describeReadClients } from '../../analysis/diagnose/describe.ts'
import type { Diagnosis } from '../../analysis/diagnose/diagnosis.ts'
import { clientOf, clients } from '../../analysis/diagnose/messages.ts'
import { componentNames } from '../../analysis/doctor/headline.ts'
import { type ConfigInput, isForLibrdkafka } from '../../analysis/doctor/input/types.ts'
import { hasKnownSettings } from '../../analysis/doctor/report.ts'
import { capitalize, withArticle } from '../../base/core/text/grammar.ts'
import { librdkafkaVersions, newestLibrdkafka } from '../../base/kafka/librdkafka/versions.ts'
import { configComponents } from '../../base/kafka/verdicts/types.ts'
import { InlineValue } from '../review/system/InlineValue.tsx'
import { shownDiagnosis, useDoctor } from '../state/doctor.ts'
import { CheckOptions } from './CheckOptions.tsx'
import { OptionSelect, ReleaseSelect, unsetLabel } from './OptionSelect.tsx'

export function ReadSentence() {
  const input = useDoctor((state) => state.input)
  const diagnosis = useDoctor(shownDiagnosis)
  const hasSettings = useDoctor(({ report }) => report !== undefined && hasKnownSettings(report))
  const [isOpened, setOpened] = useState<boolean>()
  const optionsId = useId()
  const file = !diagnosis || hasSettings ? input : undefined
  // If nothing was found, an option is the way to go on.
  const isOpen = isOpened ?? file?.sections.length === 0
  if (!file && !diagnosis) return null
  return (
    <>
      <p className="system-sentences doctor-read">
        {diagnosis && <LogSentence diagnosis={diagnosis} />}
        {file && (
          <>
            {diagnosis ? ' Its settings are read as ' : 'Read as '}
            <FileSentence input={file} />{' '}
            <button
              type="button"
              className="link"
              aria-expanded={isOpen}
              aria-controls={isOpen ? optionsId : undefined}
              onClick={() => setOpened(!isOpen)}
            >
              {isOpen ? 'Less' : 'More'}
            </button>
          </>
        )}
      </p>
      {file && isOpen && <CheckOptions id={optionsId} input={file} />}
    </>
  )
}

/** `a Java producer of Kafka 4.4.` */
function FileSentence({ input: { context, sections } }: { readonly input: ConfigInput }) {
  const title = useDoctor((state) => state.section)
  const component = useDoctor((state) => state.component)
  const librdkafka = useDoctor((state) => state.librdkafka)
  const to = useDoctor((state) => state.to)
  const section = sections.find((each) => each.title === title) ?? sections.at(0)
  const fact = section?.context.component
  const kafka = section?.context.kafka ?? context.kafka
  const hasSeveral = !component && new Set(sections.map((each) => each.component)).size > 1
  const isLibrdkafka = isForLibrdkafka(context, section ?? { component: 'producer' })
  const isJavaClient = !isLibrdkafka && section && ['producer', 'consumer', 'admin'].includes(section.component)
  const name = section ? `${isJavaClient ? 'Java ' : ''}${componentNames[section.component]}` : 'unknown component'
  const labelOf = (each: keyof typeof componentNames): string => capitalize(componentNames[each])
  return (
    <>
      {withArticle(name).slice(0, -name.length)}
      <InlineValue text={name} isAssumed={fact?.basis === 'guess' || context.library.basis === 'guess'}>
        <OptionSelect
          name="Component"
          option="component"
          values={configComponents}
          labelOf={labelOf}
          unset={hasSeveral ? 'All in the text' : unsetLabel(fact, labelOf)}
        />
      </InlineValue>{' '}
      of{' '}
      <span className="system-part">
        {isLibrdkafka ? (
          <InlineValue text={`librdkafka ${librdkafka ?? newestLibrdkafka}`}>
            <OptionSelect
              name="librdkafka"
              option="librdkafka"
              values={librdkafkaVersions}
              labelOf={String}
              unset={`${newestLibrdkafka} (default)`}
            />
          </InlineValue>
        ) : (
          <InlineValue text={`Kafka ${kafka.value}`} isAssumed={kafka.basis === 'guess'}>
            <ReleaseSelect name="Kafka release" option="kafka" unset={unsetLabel(kafka, String)} />
          </InlineValue>
        )}
        {to && !isLibrdkafka ? ',' : '.'}
      </span>
      {to && !isLibrdkafka && ` with an upgrade to ${to}.`}
    </>
  )
}

/** `Read as a log of a Java producer of Kafka 3.9.1.` The choice decides who wrote the lines that fit several clients. */
function LogSentence({ diagnosis: { matches, mainMatch, kafka } }: { readonly diagnosis: Diagnosis }) {
  const chosen = useDoctor((state) => state.client)
  const match = matches.at(mainMatch)
  const id = match?.message.client ?? chosen
  const name = match ? describeReadClients(match) : id ? clientOf(id).name : 'unknown'
  const role = match?.isRoleShown ? match.role : undefined
  const choice: ReactNode = (
    <InlineValue
      text={name}
      isAssumed={!chosen && match !== undefined && (!match.isWriterShown || match.alternatives.length > 0)}
    >
      <OptionSelect
        name="Log of"
        option="client"
        values={clients.map((client) => client.id)}
        labelOf={(each) => clientOf(each).name}
        unset="Find it in the text"
      />
    </InlineValue>
  )
  return (
    <>
      Read as a log of {withArticle(name).slice(0, -name.length)}
      {choice} {role === 'admin' ? componentNames.admin : (role ?? 'program')}
      {kafka && id === 'java' && ` of Kafka ${kafka}`}.
    </>
  )
}
