/**
 * The unit tests of `npm test`, as path prefixes. Each kind of test has a few fast files here. Any other
 * file runs only in `npm run test:all`, so a new test does not make the sample slower.
 */
export const SAMPLE_TESTS = [
  // Rules and their properties
  'test/core/',
  'test/kafka/synSchedule.',
  'test/kafka/verdicts.',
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
  'test/scenario/parse.',
  'test/scenario/pastedLink.',
  'test/scenario/schema.',
  // Results and their laws
  'test/analysis/laws.',
  'test/labs/quorum/timers.',
  'test/results/story.',
  'test/results/waitLaws.',
  'test/stories/',
  // Pictures
  'test/cluster/quorumCards.',
  'test/timeline/axis.',
  'test/timeline/picture.',
  // The other features
  'test/confirm/plan.',
  'test/diagnose/wholeLog.',
  'test/doctor/harm.',
  'test/doctor/input/frameworks.',
  'test/documents/claims.',
  'test/export/',
  'test/review/documents.',
  'test/sweep/question.',
  // The command, the library and the workers
  'test/cli/inputs.',
  'test/cli/readme.',
  'test/library.',
  'test/worker/client.',
  // The page without a browser
  'test/app/results.',
  'test/app/share.',
  // The docs and the layout of the source
  'test/docs/',
  'test/labs/summaries.',
  'test/layers.',
  'test/spelling.',
]
