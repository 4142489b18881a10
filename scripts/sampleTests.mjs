/**
 * The unit tests of `npm test`, as path prefixes. Each kind of test has a few fast files here. Any other
 * file runs only in `npm run test:all`, so a new test does not make the sample slower.
 */
export const SAMPLE_TESTS = [
  // Rules and their properties
  'test/base/core/',
  'test/base/kafka/synSchedule.',
  'test/base/kafka/verdicts.',
  'test/simulation/client/',
  'test/simulation/cluster/',
  'test/simulation/group/',
  'test/simulation/quorum/simulation',
  'test/simulation/replication/',
  // Recordings
  'test/golden/calls.',
  'test/golden/classCases.',
  'test/golden/groups.',
  'test/golden/librdkafka.',
  'test/golden/quorum.',
  'test/golden/replication.',
  // Scenarios, links and earlier releases
  'test/compat/checkedLinks.',
  'test/compat/presets.',
  'test/base/scenario/parse.',
  'test/base/scenario/pastedLink.',
  'test/base/scenario/schema.',
  // Results and their laws
  'test/analysis/causes/laws.',
  'test/labs/quorum/timers.',
  'test/analysis/results/story.',
  'test/analysis/results/waitLaws.',
  'test/stories/',
  // Pictures
  'test/drawing/cluster/quorumCards.',
  'test/drawing/timeline/axis.',
  'test/drawing/timeline/picture.',
  // The other features
  'test/entry/cli/confirm/plan.',
  'test/tools/diagnose/wholeLog.',
  'test/tools/doctor/harm.',
  'test/analysis/configFiles/frameworks.',
  'test/analysis/documents/claims.',
  'test/analysis/export/',
  'test/tools/review/documents.',
  'test/analysis/sweep/question.',
  // The command, the library and the workers
  'test/entry/cli/inputs.',
  'test/entry/cli/readme.',
  'test/entry/library/library.',
  'test/analysis/workers/client.',
  // The page without a browser
  'test/app/results.',
  'test/app/share.',
  // The docs and the layout of the source
  'test/docs/',
  'test/labs/summaries.',
  'test/layers.',
  'test/spelling.',
]
