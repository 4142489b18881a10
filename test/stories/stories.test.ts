// Runs each scenario to its end and compares its story with a snapshot. Commit a changed line only with the reason
// for the change.

import { expect, test } from 'vitest'
import { allPresets } from '../../src/base/scenario/findPreset.ts'
import type { Scenario } from '../../src/base/scenario/scenario.ts'
import { clientScenario, fault } from '../support/client/scenario.ts'
import { labs } from '../support/labs.ts'
import { testedPreset } from '../support/presetRuns.ts'
import { sampled } from '../support/sample.ts'
import { verifyPinnedAdvice } from './pinnedAdvice.ts'
import { expectAnswerTexts, expectEventTexts } from './presetTexts.ts'
import { storyOf } from './story.ts'

async function expectStory(scenario: Scenario, name: string) {
  const run = testedPreset(scenario)
  const advice = verifyPinnedAdvice(run, new URL(`./${name}.txt`, import.meta.url))
  await expect(storyOf(run, advice)).toMatchFileSnapshot(`./${name}.txt`)
}

test.each(sampled(allPresets()).map((preset) => [preset.id, preset.scenario] as const))('%s', (id, scenario) =>
  expectStory(scenario, id),
)

// These need the same analyses as the stories, so they are in the same file. `npm test` takes the last lab.
const labNames = sampled(labs.map(({ name }) => name).reverse())

test.each(labNames)('the headlines and tables of %s', expectAnswerTexts)

test.each(labNames)('a sentence for each kind of event and rule of %s', expectEventTexts)

const stories: readonly (readonly [name: string, file: string, scenario: Scenario])[] = [
  [
    'A closed port costs a round trip and a backoff',
    'refused',
    clientScenario(1, 3_000, [['2.6'], ['3.9']], { faults: [fault(1, 'refuse', 0, 1_000)] }),
  ],
  [
    'A link recovers at 7.5 s, but the next SYN is sent at 11 s',
    'heal-in-mid-attempt',
    clientScenario(1, 15_000, [['2.6'], ['2.7']], { faults: [fault(1, 'black hole', 0, 7_500)] }),
  ],
  [
    'The request timeout detects a broker that does not respond',
    'mute',
    clientScenario(
      2,
      10_000,
      [
        ['2.6', { 'request.timeout.ms': 1_000 }],
        ['3.9', { 'request.timeout.ms': 1_000 }],
      ],
      {
        faults: [fault(1, 'mute'), fault(2, 'mute', 0, 5_000)],
      },
    ),
  ],
  [
    'Kafka 0.8.2 retries an unreachable broker, and Kafka 0.9 tries others',
    'starvation',
    clientScenario(3, 2_400, [['0.8.2'], ['0.9']], {
      kernel: { giveUpAfter: 1_000 },
      faults: [fault(2, 'black hole'), fault(3, 'black hole')],
    }),
  ],
]

test.each(stories)('%s', (title, file, scenario) => expectStory({ ...scenario, title }, file))
