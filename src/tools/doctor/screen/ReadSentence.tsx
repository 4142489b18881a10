// The user has pasted a configuration or a log, and the check had to work out what it is. This sentence tells the user what
// was concluded, such as "Read as a Java producer of Kafka 4.4." A click on a value, such as "Java producer", opens a list
// in which the user can correct it. A value that is only a guess is marked.

import { useId, useState } from 'react'
import { componentNames } from '../../../analysis/configFiles/componentNames.ts'
import { type ConfigInput, isForLibrdkafka } from '../../../analysis/configFiles/types.ts'
import { InlineValue } from '../../../app/sentence/InlineValue.tsx'
import { capitalize, withArticle } from '../../../base/core/text/grammar.ts'
import { librdkafkaVersions, newestLibrdkafka } from '../../../base/kafka/librdkafka/versions.ts'
import { type ConfigComponent, configComponents } from '../../../base/kafka/verdicts/types.ts'
import { describeReadClients } from '../../diagnose/describe.ts'
import type { Diagnosis } from '../../diagnose/diagnosis.ts'
import { clientOf, clients } from '../../diagnose/messages.ts'
import { hasKnownSettings } from '../report.ts'
import { CheckOptions } from './CheckOptions.tsx'
import { OptionSelect, ReleaseSelect, unsetLabel } from './OptionSelect.tsx'
import { shownDiagnosis, useDoctor } from './state.ts'

const CLIENT_COMPONENTS = ['producer', 'consumer', 'admin']

/** Renders the sentence about a log, about a configuration or about both, and a button for further options. */
export function ReadSentence() {
  const input = useDoctor((state) => state.input)
  // There is a diagnosis if the text is read as a log.
  const diagnosis = useDoctor(shownDiagnosis)
  const hasSettings = useDoctor(({ report }) => report !== undefined && hasKnownSettings(report))
  const [isOpenedByUser, setOpenedByUser] = useState<boolean>()
  const optionsId = useId()

  const isLogWithoutSettings = diagnosis && !hasSettings
  const config = isLogWithoutSettings ? undefined : input
  if (!config && !diagnosis) return null

  // If nothing was found, an option is the way to go on, so the options start open.
  const hasFoundNothing = config?.sections.length === 0
  const areOptionsOpen = isOpenedByUser ?? hasFoundNothing
  return (
    <>
      <p className="system-sentences doctor-read">
        {diagnosis && <LogSentence diagnosis={diagnosis} />}
        {config && (
          <>
            {diagnosis ? ' Its settings are read as ' : 'Read as '}
            <ConfigClause config={config} />{' '}
            <button
              type="button"
              className="link"
              aria-expanded={areOptionsOpen}
              aria-controls={areOptionsOpen ? optionsId : undefined}
              onClick={() => setOpenedByUser(!areOptionsOpen)}
            >
              {areOptionsOpen ? 'Less' : 'More'}
            </button>
          </>
        )}
      </p>
      {config && areOptionsOpen && <CheckOptions id={optionsId} input={config} />}
    </>
  )
}

/** Renders `a Java producer of Kafka 4.4.` A text can have several sections, one for each client or broker. */
function ConfigClause({ config: { context, sections } }: { readonly config: ConfigInput }) {
  const chosenTitle = useDoctor((state) => state.section)
  const chosenComponent = useDoctor((state) => state.component)
  const chosenLibrdkafka = useDoctor((state) => state.librdkafka)
  const upgradeRelease = useDoctor((state) => state.to)

  const section = sections.find(({ title }) => title === chosenTitle) ?? sections.at(0)
  const isLibrdkafka = isForLibrdkafka(context, section ?? { component: 'producer' })
  const componentName = section ? nameComponent(section.component, isLibrdkafka) : 'unknown component'

  // A fact is a value with its basis, which says whether it was found in the text, chosen, a default or a guess.
  const componentFact = section?.context.component
  const releaseFact = section?.context.kafka ?? context.kafka
  const isComponentGuessed = componentFact?.basis === 'guess' || context.library.basis === 'guess'
  const componentsInText = new Set(sections.map(({ component }) => component))
  const checksSeveralComponents = !chosenComponent && componentsInText.size > 1
  const mentionsUpgrade = upgradeRelease && !isLibrdkafka

  return (
    <>
      {articleBefore(componentName)}
      <InlineValue text={componentName} isAssumed={isComponentGuessed}>
        <OptionSelect
          name="Component"
          option="component"
          values={configComponents}
          labelOf={labelComponent}
          unset={checksSeveralComponents ? 'All in the text' : unsetLabel(componentFact, labelComponent)}
        />
      </InlineValue>{' '}
      of{' '}
      <span className="system-part">
        {isLibrdkafka ? (
          <InlineValue text={`librdkafka ${chosenLibrdkafka ?? newestLibrdkafka}`}>
            <OptionSelect
              name="librdkafka"
              option="librdkafka"
              values={librdkafkaVersions}
              labelOf={String}
              unset={`${newestLibrdkafka} (default)`}
            />
          </InlineValue>
        ) : (
          <InlineValue text={`Kafka ${releaseFact.value}`} isAssumed={releaseFact.basis === 'guess'}>
            <ReleaseSelect name="Kafka release" option="kafka" unset={unsetLabel(releaseFact, String)} />
          </InlineValue>
        )}
        {mentionsUpgrade ? ',' : '.'}
      </span>
      {mentionsUpgrade && ` with an upgrade to ${upgradeRelease}.`}
    </>
  )
}

/** Renders `Read as a log of a Java producer of Kafka 3.9.1.` The list decides who wrote the lines that fit several clients. */
function LogSentence({ diagnosis }: { readonly diagnosis: Diagnosis }) {
  const chosenClientId = useDoctor((state) => state.client)
  // A match is a known message that was found in the log. The main one has the cause that the headline names.
  const match = diagnosis.matches.at(diagnosis.mainMatch)
  const clientId = match?.message.client ?? chosenClientId

  let clientName = 'unknown'
  if (match) clientName = describeReadClients(match)
  else if (clientId) clientName = clientOf(clientId).name

  // Many clients use the same words. `isWriterShown` says that the log shows which one wrote the message, and
  // `alternatives` are its meanings in other clients. Likewise, `isRoleShown` is false if "producer" or "consumer" is
  // only a hint.
  const isWriterUncertain = match !== undefined && (!match.isWriterShown || match.alternatives.length > 0)
  const role = match?.isRoleShown ? match.role : undefined
  const roleName = role === 'admin' ? componentNames.admin : (role ?? 'program')
  const mentionsRelease = diagnosis.kafka && clientId === 'java'

  return (
    <>
      Read as a log of {articleBefore(clientName)}
      <InlineValue text={clientName} isAssumed={!chosenClientId && isWriterUncertain}>
        <OptionSelect
          name="Log of"
          option="client"
          values={clients.map((client) => client.id)}
          labelOf={(id) => clientOf(id).name}
          unset="Find it in the text"
        />
      </InlineValue>{' '}
      {roleName}
      {mentionsRelease && ` of Kafka ${diagnosis.kafka}`}.
    </>
  )
}

/** Returns a name such as `Java producer` or `broker`. For librdkafka, the rest of the sentence names the library. */
function nameComponent(component: ConfigComponent, isLibrdkafka: boolean): string {
  const isJavaClient = !isLibrdkafka && CLIENT_COMPONENTS.includes(component)
  return isJavaClient ? `Java ${componentNames[component]}` : componentNames[component]
}

const labelComponent = (component: ConfigComponent): string => capitalize(componentNames[component])

/** Returns `a ` or `an `. It is separate from the name, because only the name can be clicked. */
const articleBefore = (name: string): string => withArticle(name).slice(0, -name.length)
