// Compares what the parts of each wait say with the periods of the timers, and with runs that have longer faults.

import type { Run } from '../../src/analysis/results/run.ts'
import { runScenario } from '../../src/analysis/results/runScenario.ts'
import { measuredPartsOf, namedPartsOf } from '../../src/analysis/results/waits/measuredParts.ts'
import { isTimed, timerOfPart } from '../../src/analysis/results/waits/waitEnds.ts'
import { buildLanes } from '../../src/base/core/lanes/laneBuilder.ts'
import { partOf } from '../../src/base/scenario/labs.ts'
import type { Scenario } from '../../src/base/scenario/scenario.ts'
import { variantAlone } from '../../src/base/scenario/variantWorld.ts'

type Applies = (law: 'timeout' | 'fault') => void

/** One line for each part that breaks a law. */
export function brokenPartLaws(scenario: Scenario, applies: Applies = () => {}): string[] {
  const run = runScenario(scenario)
  return run.traces.flatMap((_, variant) =>
    [...partsWithoutExpiry(run, variant, applies), ...partsWithoutFault(run, variant, applies)].map(
      (line) => `variant ${variant + 1}, ${line}`,
    ),
  )
}

function partsWithoutExpiry(run: Run, variant: number, applies: Applies): string[] {
  const { model, scenario, traces, readings } = run
  const { periods } = buildLanes(
    partOf(scenario.lab, 'engine').lanes(traces[variant], model.compile(scenario, variant)).builder,
  )
  return Object.keys(readings[variant]).flatMap((id) =>
    measuredPartsOf(run, variant, id).flatMap((part) => {
      if (!isTimed(part) || timerOfPart(model.timers(scenario, variant), part).isInterval) return []
      applies('timeout')
      const expires = periods.some(
        ({ timer, end, deadline, endedAt }) =>
          timer === part.timerId && end === 'expired' && deadline <= part.to && part.to <= endedAt,
      )
      return expires ? [] : `${id}: no period of ${part.timerId} expires at ${part.to} ms (${part.rule.id})`
    }),
  )
}

function withLongerFaults(scenario: Scenario, factor: number): Scenario {
  const faults = scenario.world.faults.map((fault) =>
    fault.until === undefined ? fault : { ...fault, until: fault.at + Math.round(factor * (fault.until - fault.at)) },
  )
  const until = scenario.until === 'auto' ? 'auto' : Math.round(factor * scenario.until)
  return { ...scenario, until, world: { ...scenario.world, faults } }
}

const DELAY_MS = 500

/** A timeout can end a wait soon after the fault would. Until then, the wait gains all the time that the fault does. */
function followsFaults(scenario: Scenario, id: string, value: number): boolean {
  const faults = scenario.world.faults.map((fault) =>
    fault.until === undefined ? fault : { ...fault, until: fault.until + DELAY_MS },
  )
  return runScenario({ ...scenario, world: { ...scenario.world, faults } }).readings[0][id]?.value === value + DELAY_MS
}

function partsWithoutFault(run: Run, variant: number, applies: Applies): string[] {
  return Object.entries(run.readings[variant]).flatMap(([id, reading]) => {
    const part =
      reading && namedPartsOf(run, variant, id).find(({ ms, label }) => ms >= 500 && /fault ends/.test(label))
    if (!part) return []
    applies('fault')
    const grows = [1.3, 2, 4].some((factor) => {
      const longer = runScenario(withLongerFaults(variantAlone(run.scenario, variant), factor)).readings[0][id]
      return !longer || (longer.fails && !reading.fails) || longer.value >= reading.value + 0.05 * part.ms
    })
    return grows || followsFaults(variantAlone(run.scenario, variant), id, reading.value)
      ? []
      : `${id}: ${part.ms} ms until the fault ends, but a longer fault changes nothing`
  })
}
