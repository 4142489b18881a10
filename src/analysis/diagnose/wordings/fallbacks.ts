// Makes a message of each client from each wording. The rest of the line then shows who wrote it.

import { defineClient, type MessageRow } from '../clients/rows.ts'
import type { KnownMessage, LoggingClient } from '../types.ts'
import { brokerErrors, type LogWording } from './brokerErrors.ts'
import { namesOf } from './codes.ts'
import { withRunOfError } from './simulatedErrors.ts'

/** A line of a configuration file or of source code. Its comments and strings can quote any error. */
export const CONFIG_OR_CODE =
  /^\s*(?:#|\/[/*]|\* |<[\w!?]|@\w|(?:- )?(?!time=|ts=|level=)[\w.-]+\s*:?=|[a-z][\w.-]*(?<!Exception|Error):\s*\S*$|(?:import|from|package|def|func|class|public|private|const|let|var|val|if|try|catch|except|case|return|throw|raise|export)[ :(])|[;{]\s*$/m

const WITH_KAFKAS_WORDS = ['java', 'librdkafka', 'kafkajs', 'franz-go']

/** Only the timers of a group are the same for each request that can get the error. */
function timersOf({ id, messages }: LoggingClient, event: MessageRow[0]): readonly string[] {
  const own = event === 'removed' && (id === 'java' ? 'unknown-member' : `${id}-removed`)
  return messages.find((message) => message.id === own)?.settings ?? []
}

export function messageFor(
  client: LoggingClient,
  { event, options }: LogWording,
  keyword: string,
  form?: RegExp,
): KnownMessage {
  const specialCauses = client.id === 'java' ? (['slow-batch'] as const) : client.specialCauses
  const row: MessageRow = [event, keyword, timersOf(client, event), options ?? {}]
  const [{ run: _, ...message }] = defineClient({ ...client, specialCauses }, [row]).messages
  return withRunOfError({
    ...message,
    isFallback: true,
    applies: (context) =>
      form?.test(context.text) !== false && !CONFIG_OR_CODE.test(context.text) && message.applies?.(context) !== false,
  })
}

export const fallbacksOf = (client: LoggingClient): KnownMessage[] =>
  brokerErrors.flatMap((wording) => {
    const { codes, words = {} } = wording
    const lists = [words.all, words[client.id], WITH_KAFKAS_WORDS.includes(client.id) ? words.kafka : undefined]
    return [
      ...lists.flatMap((list) => list?.split('|') ?? []).map((keyword) => messageFor(client, wording, keyword)),
      ...(codes?.split(' ') ?? [])
        .flatMap(namesOf)
        .map(({ keyword, pattern }) => messageFor(client, wording, keyword, pattern)),
    ]
  })
