import { analyzeRun, withAdvice } from '../../../analysis/advice/analyze.ts'
import type { AnsweredRun } from '../../../analysis/answer/answer.ts'
import type { DrawnChoice } from '../../../analysis/answer/drawnRun.ts'
import { compareCheck } from '../../../analysis/export/compareCheck.ts'
import type { Run } from '../../../analysis/results/run.ts'
import { describeUntestedSides } from '../../../analysis/sweep/question.ts'
import type { Experiment } from '../../../base/runs/trial.ts'
import { readLinkedBaseline } from '../../../base/scenario/link/was.ts'
import { describeOptions, parseArguments } from '../arguments.ts'
import { type Command, EXIT, type Terminal } from '../command.ts'
import type { Format } from '../output.ts'
import { outputOf, outputOptions, runFormats } from '../output.ts'
import { readOnlyScenario, runningToOutcome, SCENARIO_HELP } from '../readScenario.ts'
import { applyOptions, scenarioOptions } from '../scenarioOptions.ts'
import { performWithProgress, simulate } from '../simulate.ts'
import { asEditOf, drawAsPage, withPageQuestion } from '../snapshot.ts'

const CHARACTERS_PER_WRITE = 65_536
const LONG_OUTPUT = 5_000_000

const options = {
  ...outputOptions,
  quick: { help: 'runs each variant only once, without the extra runs that find the cause and try other random seeds' },
  ...scenarioOptions,
} as const

export const run: Command = {
  name: 'run',
  usage: 'SCENARIO [options]',
  options,
  takes: 'scenario',
  summary: 'runs a scenario and prints the result',
  help: `Runs all variants of a scenario, tests what causes the result, and prints both.\n${SCENARIO_HELP}\n\n${describeOptions(options)}`,
  async run(args, terminal, budget) {
    const { values, positionals } = parseArguments(args, options)
    const { format, settings } = outputOf(values, runFormats, terminal.warn)
    const opened = runningToOutcome(await readOnlyScenario(positionals, terminal))
    const { scenario, check, source } = applyOptions(opened, values, terminal)
    const result = simulate(
      format.showsPage ? asEditOf(opened.scenario, scenario) : scenario,
      format.eventLimit,
      terminal,
    )
    const shown = chooseShownRun(result, format)
    const baseline = readLinkedBaseline(asEditOf(opened.scenario, scenario))
    const draw = (run: Run, choice?: DrawnChoice): Run => drawAsPage(run, choice, format.showsPage)
    // Each part is printed as soon as it is known: the table of a comparison, the results with their causes, and the advice.
    const perform = <Result>(experiment: Experiment<Result>): Promise<Result> =>
      performWithProgress(experiment, 'Testing', terminal)
    const write = async (run: AnsweredRun): Promise<void> =>
      writeParts(await format.write(run, settings, terminal.screen), terminal)
    function onComparison(answered: AnsweredRun): boolean {
      if (format.open) terminal.write([...format.open(answered, terminal.screen)].join(''))
      return !format.isNote
    }
    const analyzed = values.quick
      ? { run: draw(shown) }
      : await perform(analyzeRun(shown, draw, { baseline, onComparison }))
    if (format.writeAdvice || !format.hasAdvice) await write(analyzed.run)
    if (format.hasAdvice) {
      const advised = await perform(withAdvice(analyzed, budget))
      if (format.writeAdvice) terminal.write(format.writeAdvice(advised, terminal.screen).join(''))
      else await write(advised)
    }
    const untestedSides = describeUntestedSides(scenario, 'run')
    if (untestedSides) terminal.warn(untestedSides)
    if (check !== undefined) {
      const { text, details = [] } = compareCheck(check, result, source)
      for (const line of [text, ...details.map((detail) => `  ${detail}`)]) terminal.warn(line)
    }
    return EXIT.fine
  },
}

/** A picture has the page's question. The text has it only if the user has chosen its row in the page. */
function chooseShownRun(run: Run, { showsPage, followsChosenRow }: Format): Run {
  const hasChosenRow = followsChosenRow && run.scenario.view?.pinned
  return showsPage || hasChosenRow ? withPageQuestion(run) : run
}

/** Writes at the reader's pace, and stops when the reader closes the pipe. */
async function writeParts(parts: Iterable<string>, terminal: Terminal): Promise<void> {
  let pending = ''
  let written = 0
  for (const part of parts) {
    pending += part
    if (pending.length < CHARACTERS_PER_WRITE) continue
    terminal.write(pending)
    written += pending.length
    pending = ''
    if (!(await terminal.flush())) return
    // A reader such as less can pause a short output, and would show the message.
    if (written > LONG_OUTPUT) terminal.progress(`${Math.floor(written / 1_000_000)} MB written`)
  }
  terminal.write(pending)
}
