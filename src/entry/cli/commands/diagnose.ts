import { formatList } from '../../../base/core/text/grammar.ts'
import { diagnosisOf, withRuns } from '../../../tools/diagnose/diagnosis.ts'
import { toJson, toMarkdown, toText } from '../../../tools/diagnose/formats.ts'
import { clients } from '../../../tools/diagnose/messages.ts'
import { LogReader } from '../../../tools/diagnose/readLog.ts'
import { choiceOf, choices, describeOptions, formatOption, parseArguments } from '../arguments.ts'
import { type Command, EXIT, UsageError } from '../command.ts'
import { baseOption, pageAddress } from '../pageAddress.ts'
import { openInput, streamText } from '../readText.ts'
import { runnerOf } from '../simulate.ts'

const formats = new Map(Object.entries({ text: toText, md: toMarkdown, json: toJson }))

const clientIds = choices(clients.map(({ id }) => id))

const options = {
  format: formatOption(formats),
  client: { value: 'NAME', help: 'the client that wrote the log, for messages that several clients can write' },
  base: baseOption,
} as const

export const diagnose: Command = {
  name: 'diagnose',
  usage: '[FILE|-] [options]',
  options,
  takes: 'log',
  summary: 'explains the Kafka errors in a log',
  help: `Tells you which timeout expired in a log, and when the wait began. It lists the possible causes, and simulates them.
FILE has an error, a stack trace or a log of any size, also compressed with gzip. Without FILE, it reads a pipe.
The clients are ${formatList([...clientIds.keys()])}.
The output does not contain the log's hosts or topics. To see a run, pass its link in quotes to 'timeout-lab open'.

${describeOptions(options)}

Exit codes: 0 the input was read, with or without a match, 2 wrong usage, or empty or unreadable input.`,

  async run(args, terminal) {
    const { values, positionals } = parseArguments(args, options)
    const lacksInput = positionals.length === 0 && terminal.isInteractive()
    if (lacksInput || positionals.length > 1) throw new UsageError('Specify one log file, or - for standard input.')
    const format = choiceOf('--format', values.format ?? 'text', formats)
    const reader = new LogReader(
      values.client === undefined ? undefined : choiceOf('--client', values.client, clientIds),
    )
    let characters = 0
    for await (const text of streamText(...openInput(positionals.at(0) ?? '-', terminal))) {
      reader.add(text)
      characters += text.length
      terminal.progress(`Reading the log: ${Math.floor(characters / 1e6)} MB`)
    }
    const diagnosis = await withRuns(diagnosisOf(reader.end()), runnerOf(terminal))
    terminal.write(format(diagnosis, pageAddress(values.base)))
    return EXIT.fine
  },
}
