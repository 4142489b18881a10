// npm run test:kafka -- VERSION [PRESET...]: confirms presets on real Kafka. It needs Maven, a JDK and about 15 minutes.

import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { fetchJars } from './kafkaJars.mjs'
import { root } from './sources.mjs'

const PRESETS = [
  'killed-or-frozen',
  'killed-or-shut-down',
  'paused-leader-truncates',
  'failover-duplicates',
  'recorded-crash',
  'heartbeat-interval',
  'consumer-gc-pause',
  'close-without-leaving',
]

const [release, ...chosen] = process.argv.slice(2)
const home = fetchJars(release)
const presets = chosen.length > 0 ? chosen : PRESETS
const codes = presets.map((preset) => {
  const args = [join(root, 'scripts', 'cli.mjs'), 'confirm', preset, '--same-release', '--kafka-home', home]
  const { status } = spawnSync(process.execPath, args, { stdio: 'inherit' })
  console.log()
  return status ?? 2
})
for (const [n, preset] of presets.entries())
  console.log(`${preset}: ${['agrees', 'differs'][codes[n]] ?? 'not judged'}`)
process.exitCode = codes.includes(1) ? 1 : Math.max(...codes)
