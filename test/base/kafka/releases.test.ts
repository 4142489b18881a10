import { expect, test } from 'vitest'
import { clientReleases, lookupByRelease } from '../../../src/base/kafka/releases.ts'
import { releaseNotesOf } from '../../../src/tools/doctor/upgrade/releaseNotes.ts'
import '../../support/labParts.ts'

test('a release has the value of the last shipped change', () => {
  const lookup = lookupByRelease(clientReleases, { '0.8.2': 'old', 'kip-601-draft': 'draft', '3.0': 'new' })
  const versions = ['2.6.1', 'kip-601-draft', '2.7', '3.0.0', '9.0', 'unknown']
  expect(versions.map(lookup)).toEqual(['old', 'draft', 'old', 'new', 'new', 'new'])
})

test('a table of changes needs the first release, and only listed ones', () => {
  expect(() => lookupByRelease(clientReleases, { '3.0': 1 })).toThrow('0.8.2')
  expect(() => lookupByRelease(clientReleases, { '0.8.2': 1, '2.4': 2 })).toThrow('2.4 is not a listed release')
})

test.each([
  ['groups', 'consumer', 'every second poll', { 'group.protocol': 'consumer' }, {}],
  ['groups', 'consumer', 'KIP-345', { 'group.instance.id': 'a' }, {}],
  ['groups', 'consumer', 'KIP-429', { 'partition.assignment.strategy': 'CooperativeStickyAssignor' }, {}],
  ['groups', 'consumer', 'KIP-735', {}, { 'session.timeout.ms': '9000' }],
  ['requests', 'producer', 'KIP-679', {}, { acks: '1' }],
])(
  'in the %s lab, the upgrade of a %s names "%s" with %j, but not with %j',
  (lab, component, words, affected, other) => {
    const notes = (given) => releaseNotesOf({ lab }, { component, kafka: '1.0', given }, '4.4').join('\n')
    expect(notes(affected)).toContain(words)
    expect(notes(other)).not.toContain(words)
    expect(notes(affected)).not.toMatch(/behaves as in|is recorded/)
  },
)
