// The user's own talk, which the browser keeps. Several tabs can add to it.

import { create } from 'zustand'
import { decodeTalk, encodeTalk } from '../../base/talk/link.ts'
import { EMPTY_TALK, type Talk } from '../../base/talk/talk.ts'
import { readStored, writeStored } from '../state/localStorage.ts'

/** It has the format's version, so an older page never overwrites a talk that it cannot read. */
const STORAGE_KEY = 'talk.t1'

function readOwnTalk(): Talk {
  const decoded = decodeTalk(readStored(STORAGE_KEY) ?? '')
  return 'talk' in decoded ? decoded.talk : EMPTY_TALK
}

export const useOwnTalk = create<Talk>()(readOwnTalk)

addEventListener('storage', ({ key }) => key?.endsWith(STORAGE_KEY) && useOwnTalk.setState(readOwnTalk(), true))

export function setOwnTalk(talk: Talk): void {
  useOwnTalk.setState(talk, true)
  writeStored(STORAGE_KEY, encodeTalk(talk))
}
