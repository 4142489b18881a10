// Lists the values of the application that the user can change in the Requests lab: those of the topic, and those of each
// call. Such an input has an id, a label, and functions that read and set its value in a scenario. For example, the input
// `call.2.at` is the time of the second call, and its label is "flush() at" if that call is the only flush().

import { capitalize, ordinalWord } from '../../../../base/core/text/grammar.ts'
import { usesLibrdkafka } from '../../../../base/kafka/clients.ts'
import { termsOf } from '../../../../base/kafka/vocabulary.ts'
import type { RecordField } from '../../../../base/scenario/fields/records.ts'
import { objectInputs, workloadInputs } from '../../../../base/scenario/inputs/fieldInputs.ts'
import type { Input } from '../../../../base/scenario/inputs/input.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { consumerCall, produceCall } from '../../../shared/client/scenario/calls.ts'
import type { ConsumerCall, ProduceCall } from '../../../shared/client/scenario/types.ts'
import { requestWorkload } from '../../../shared/client/scenario/workloads.ts'
import { consumerCallsOf, findProducerWorkload, updateCall, updateConsumerCall } from './editCalls.ts'

type Call = ProduceCall | ConsumerCall

/** Returns all inputs of the workload. The label of a call's input says which call it belongs to. */
export function requestInputs(scenario: Scenario): readonly Input[] {
  const inputs = workloadInputs(requestWorkload, scenario)
  for (const callIndex of listCalls(scenario).keys()) {
    for (const input of callInputs(scenario, callIndex))
      inputs.push({ ...input, label: labelWithCall(input, scenario, callIndex) })
  }
  return inputs
}

/** Returns the inputs of one call: `call.1.at`, `call.1.count` and so on. Their labels do not name the call. */
export function callInputs(scenario: Scenario, callIndex: number): Input[] {
  const call = listCalls(scenario)[callIndex]
  // The declaration of a call lists the fields that its method has. `objectInputs` makes an input for each field with a
  // label.
  const declaration: RecordField<object> = findProducerWorkload(scenario) ? produceCall : consumerCall
  const inputs = objectInputs(declaration.fieldsOf(call), scenario, {
    // `path` is the call’s place in a scenario’s file, and `prefix` starts the ids of its inputs.
    path: `world.workload.calls.${callIndex}`,
    prefix: `call.${callIndex + 1}.`,
    get: (current) => listCalls(current)[callIndex],
    update(current, change) {
      if (findProducerWorkload(current)) return updateCall(current, callIndex, change)
      return updateConsumerCall(current, callIndex, change)
    },
  })
  // The input for a timeout argument also gets `timeoutOf`, which is the method that it limits.
  return inputs.map((input) => (input.id.endsWith('.timeout') ? { timeoutOf: `${call.what}()`, ...input } : input))
}

function listCalls(scenario: Scenario): readonly Call[] {
  return findProducerWorkload(scenario)?.calls ?? consumerCallsOf(scenario)
}

/** Returns a label that names the call, such as `Second record at` or `Timeout of first poll()`. */
function labelWithCall({ id, label, timeoutOf: limitedMethod }: Input, scenario: Scenario, callIndex: number): string {
  const calls = listCalls(scenario)
  const isProducer = findProducerWorkload(scenario) !== undefined
  if (isProducer && calls.length === 1) return label

  const method = nameMethod(scenario, calls[callIndex])
  if (id.endsWith('.at')) {
    const noun = isOneRecordPerSend(calls, callIndex) ? 'record' : method
    return `${capitalize(withOrdinal(noun, calls, callIndex))} at`
  }
  if (isProducer && limitedMethod !== undefined) return `${label} of ${limitedMethod}`
  return `${label} of ${withOrdinal(method, calls, callIndex)}`
}

/** Returns `send()`, or `produce()` if all variants have librdkafka, which calls it that. */
function nameMethod({ variants }: Scenario, { what }: Call): string {
  const isOfLibrdkafka = variants.every((variant) => usesLibrdkafka(variant, 'producer'))
  return what === 'send' && isOfLibrdkafka ? termsOf(variants[0]).send : `${what}()`
}

/** Returns whether this call is a send(), and each send() has a single record. */
function isOneRecordPerSend(calls: readonly Call[], callIndex: number): boolean {
  if (calls[callIndex].what !== 'send') return false
  return calls.every((call) => call.what !== 'send' || (call.count ?? 1) === 1)
}

/** Returns `second poll()` for the noun `poll()`, or only the noun if no other call has the same method. */
function withOrdinal(noun: string, calls: readonly Call[], callIndex: number): string {
  const indexesOfMethod = [...calls.keys()].filter((index) => calls[index].what === calls[callIndex].what)
  if (indexesOfMethod.length === 1) return noun
  return `${ordinalWord(indexesOfMethod.indexOf(callIndex) + 1)} ${noun}`
}
