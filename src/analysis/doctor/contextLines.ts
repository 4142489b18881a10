// Says who reads a file, with the evidence.

import { componentNames } from './headline.ts'
import type { Fact } from './input/context.ts'
import { frameworkNames, libraryNames, syntaxNames } from './input/context.ts'
import type { Section } from './input/types.ts'
import type { Report } from './report.ts'

type ContextLine = { readonly label: string; readonly value: string; readonly evidence: string }

export const LIBRDKAFKA_SCOPE = 'The check covers the values, but not what happens when something fails.'

/** A framework and the number of brokers are listed only if there is one. */
export function contextLinesOf({ context, kafka, librdkafka }: Report, section: Section): ContextLine[] {
  const { component, framework, brokers } = section.context
  const line = (label: string, value: string, { basis, evidence }: Fact<unknown>): ContextLine => ({
    label,
    value: basis === 'guess' ? `${value} (a guess)` : value,
    evidence,
  })
  const isClient = section.component !== 'broker' && section.component !== 'topic'
  return [
    line('Syntax', syntaxNames[context.syntax.value], context.syntax),
    ...(isClient
      ? [
          line(
            'Library',
            librdkafka ? `librdkafka ${librdkafka}` : libraryNames.java,
            librdkafka
              ? { ...context.library, evidence: `${context.library.evidence} ${LIBRDKAFKA_SCOPE}` }
              : context.library,
          ),
        ]
      : []),
    ...(framework.value === 'none' ? [] : [line('Framework', frameworkNames[framework.value], framework)]),
    line('Component', componentNames[component.value], component),
    ...(librdkafka ? [] : [line('Release', `Kafka ${kafka}`, context.kafka)]),
    ...(brokers ? [line('Brokers', String(brokers.value), brokers)] : []),
  ]
}
