// The parts that the first screen of a lab does not need. The bundler adds a list of scripts to each import, so this
// table is a script of its own.

import type { Loaders } from './index.ts'

type Needed = 'clusterOf' | 'releaseNotes' | 'presetTexts' | 'thingsToTry' | 'modeled'

type Optional = 'convert' | 'timerHelp' | 'tradeOffs' | 'choices'

export const laterParts: Loaders<Needed, Optional> = {
  client: {
    tradeOffs: () => import('./client/tradeOffs.ts'),
    choices: () => import('./client/choices.ts'),
    clusterOf: () => import('./client/cluster.ts'),
    releaseNotes: () => import('./client/releaseNotes.ts'),
    presetTexts: () => import('./client/presetTexts.ts'),
    thingsToTry: () => import('./client/thingsToTry.ts'),
    modeled: () => import('./client/panels/Modeled.tsx'),
    timerHelp: () => import('./shared/client/timers/help/timerHelp.ts'),
  },
  requests: {
    tradeOffs: () => import('./client/requests/tradeOffs.ts'),
    clusterOf: () => import('./client/cluster.ts'),
    releaseNotes: () => import('./client/releaseNotes.ts'),
    presetTexts: () => import('./client/requests/presetTexts.ts'),
    thingsToTry: () => import('./client/requests/thingsToTry.ts'),
    modeled: () => import('./client/panels/Modeled.tsx'),
    timerHelp: () => import('./shared/client/timers/help/timerHelp.ts'),
  },
  failover: {
    tradeOffs: () => import('./failover/tradeOffs.ts'),
    choices: () => import('./failover/choices.ts'),
    clusterOf: () => import('./failover/cluster.ts'),
    releaseNotes: () => import('./failover/releaseNotes.ts'),
    presetTexts: () => import('./failover/presetTexts.ts'),
    thingsToTry: () => import('./failover/thingsToTry.ts'),
    modeled: () => import('./failover/panels/Modeled.tsx'),
    timerHelp: () => import('./failover/timerHelp.ts'),
    convert: () => import('./failover/convert.ts'),
  },
  quorum: {
    tradeOffs: () => import('./quorum/tradeOffs.ts'),
    choices: () => import('./quorum/choices.ts'),
    convert: () => import('./quorum/convert.ts'),
    clusterOf: () => import('./quorum/cluster.ts'),
    releaseNotes: () => import('./quorum/releaseNotes.ts'),
    presetTexts: () => import('./quorum/presetTexts.ts'),
    thingsToTry: () => import('./quorum/thingsToTry.ts'),
    modeled: () => import('./quorum/panels/Modeled.tsx'),
    timerHelp: () => import('./quorum/timerHelp.ts'),
  },
  replication: {
    clusterOf: () => import('./replication/cluster.ts'),
    releaseNotes: () => import('./replication/releaseNotes.ts'),
    presetTexts: () => import('./replication/presetTexts.ts'),
    thingsToTry: () => import('./replication/thingsToTry.ts'),
    modeled: () => import('./replication/panels/Modeled.tsx'),
  },
  groups: {
    tradeOffs: () => import('./groups/tradeOffs.ts'),
    choices: () => import('./groups/choices.ts'),
    clusterOf: () => import('./groups/cluster.ts'),
    releaseNotes: () => import('./groups/releaseNotes.ts'),
    presetTexts: () => import('./groups/presetTexts.ts'),
    thingsToTry: () => import('./groups/thingsToTry.ts'),
    modeled: () => import('./groups/panels/Modeled.tsx'),
    timerHelp: () => import('./groups/timerHelp.ts'),
  },
}
