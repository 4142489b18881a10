import { runToEnd } from '../../../src/base/core/engine/simulation.ts'
import { eventsOfKind, timeOf, wordAt } from '../../../src/base/core/trace/trace.ts'
import { fromValue } from '../../../src/base/scenario/file.ts'
import { engine } from '../../../src/labs/failover/engine.ts'
import { model } from '../../../src/labs/failover/model.ts'
import { failoverRun } from '../../../src/labs/failover/results/failoverRun.ts'
import { SESSION } from '../../../src/simulation/cluster/trace/events.ts'

export const fault = (kind, node, at, until) => ({ kind, node, at, ...(until && { until }) })

/** Reads a scenario with 1 variant as a file. */
export const read = ({ until = 60_000, seed = 1, kafka = '4.4', config = {}, knobs = {}, ...world }) =>
  fromValue({ lab: 'failover', until, seed, world, variants: [{ kafka, config, knobs }] })

export const run = (setup) => runParsed(read(setup))

export const runFile = (file) => runParsed(fromValue(file))

function runParsed({ scenario, problems }) {
  if (!scenario) throw new Error(JSON.stringify(problems))
  const input = model.compile(scenario, 0)
  const { trace } = runToEnd(engine.begin(input, scenario.until))
  const readings = engine.measure(trace, input)
  const values = Object.fromEntries(Object.entries(readings).map(([id, { value }]) => [id, value]))
  const sessions = (state) =>
    eventsOfKind(trace, SESSION).flatMap((event) =>
      wordAt(trace, event, 'state') === state ? timeOf(trace, event) : [],
    )
  return { ...failoverRun(trace, input), scenario, readings, values, sessions }
}
