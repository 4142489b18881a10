import { reusingRuns } from '../../../src/analysis/workers/reuseRuns.ts'
import { runRequest } from '../../../src/analysis/workers/runRequest.ts'
import { finish } from '../../../src/base/runs/outcome.ts'
import { compilePlan } from '../../../src/base/runs/plan.ts'
import { setSetting } from '../../../src/base/scenario/edit/edit.ts'
import { partOf } from '../../../src/base/scenario/labs.ts'
import { decode } from '../../../src/base/scenario/link/link.ts'
import { digestOf } from '../../../src/entry/cli/engines/digest.ts'
import '../../support/labs.ts'
import { expect, test, vi } from 'vitest'

test.each(['c1.two-dead.3', 'c1.frozen.1', 'c1.retries.3'])(
  'a drag in %s runs only the variant that changes, with the same result',
  (link) => {
    const { scenario } = decode(link)
    const [plain, model] = [partOf(scenario.lab, 'engine'), partOf(scenario.lab, 'model')]
    const begin = vi.fn(plain.begin)
    const begun = [
      [7000, 50_000],
      [9000, 50_000],
      [9000, 60_000],
    ].map(([timeout, until]) => {
      const edited = setSetting(scenario, 1, 'request.timeout.ms', timeout)
      const request = { kind: 'run', id: 1, plan: { ...compilePlan(model, edited, { extend: false }), until } }
      begin.mockClear()
      const [reused, fresh] = [reusingRuns({ ...plain, begin }, request, Infinity), plain].map((engine) =>
        finish(runRequest(engine, request)),
      )
      expect(reused.outcome.traces.map(digestOf)).toEqual(fresh.outcome.traces.map(digestOf))
      expect([reused.outcome.readings, reused.outcome.events]).toEqual([fresh.outcome.readings, fresh.outcome.events])
      return begin.mock.calls.length
    })
    expect(begun).toEqual([scenario.variants.length, 1, scenario.variants.length])
  },
)
