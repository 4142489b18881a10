// Runs the app without a browser: the real store and panels, with a synchronous fake worker.

import { act } from '@testing-library/react'
import { usePanels } from '../../src/app/state/panels.ts'
import { runCurrentScenario, startWorker } from '../../src/app/state/run.ts'
import { appState, initialAppState, type Run, setAppState } from '../../src/app/state/state.ts'
import { buildLanes } from '../../src/core/lanes/laneBuilder.ts'
import { defaultPreset } from '../../src/labs/client/presets/connections.ts'
import { createSeedSweep } from '../../src/runs/seeds.ts'
import type { Scenario } from '../../src/scenario/scenario.ts'
import type { WorkerRequest, WorkerResponse } from '../../src/worker/client.ts'
import { engineFor, run } from './run.ts'

/** The worker's reply to a request. */
export function replyTo(question: WorkerRequest): WorkerResponse {
  const { id, orders } = question
  if (question.kind !== 'seeds') {
    const answers = orders.map((input) => {
      const { trace } = run(input)
      const { builder, opens } = engineFor(input).lanes(trace, input, 'main')
      return {
        trace,
        group: buildLanes(builder),
        panelData: engineFor(input).panelData?.(input),
        ...(opens && { opens }),
      }
    })
    return { kind: 'ran', id, answers, digest: 0, tookMs: 1 }
  }
  const fan = createSeedSweep(orders, question.seeds, engineFor(orders[0] as object))
  while (!fan.advance(100_000));
  return { kind: 'seeded', id, headlines: fan.headlines() }
}

/** The requests sent to the worker since the lab was opened. Set `crashes` to make the worker fail. */
export type Bench = { readonly asked: WorkerRequest[]; crashes: string | undefined }

/** Resets the app and opens a scenario. Its results are ready when this returns. */
export function openLab(scenario: Scenario = defaultPreset.scenario): Bench {
  const bench: Bench = { asked: [], crashes: undefined }
  document.documentElement.removeAttribute('data-asked')
  setAppState({ ...initialAppState, draft: { scenario, invalidInputs: {} } }, true)
  usePanels.setState(usePanels.getInitialState(), true)
  startWorker((onReply) => ({
    ask(question) {
      bench.asked.push(question)
      const { crashes } = bench
      onReply(crashes === undefined ? replyTo(question) : { kind: 'crashed', id: question.id, message: crashes, at: 5 })
    },
    close: () => undefined,
  }))
  act(() => runCurrentScenario())
  return bench
}

/** The current scenario. */
export const asked = (): Scenario => appState().draft.scenario

/** The last successful run. */
export function shown(): Run {
  const { run } = appState()
  if (run === undefined) throw new Error('nothing has run')
  return run
}
