// The screen #talk: the list of a talk's slides, or its presentation.

import { useCallback, useEffect, useMemo } from 'react'
import { timeoutsTalk } from '../../analysis/talk/timeouts.ts'
import { type DecodedTalk, decodeTalk, encodeTalk } from '../../base/talk/link.ts'
import { type Talk as StoredTalk, titleOfTalk } from '../../base/talk/talk.ts'
import { navigate } from '../state/addressBar.ts'
import { type TalkRoute, writeAddress } from '../state/route.ts'
import { addSlides } from './addSlides.ts'
import { openSlides } from './openSlides.ts'
import { useOwnTalk } from './ownTalk.ts'
import { TalkList } from './TalkList.tsx'
import { TalkPlayer } from './TalkPlayer.tsx'
import { useOpened } from './useOpened.ts'

const readTalk = (name: string): DecodedTalk => (name === 'timeouts' ? { talk: timeoutsTalk } : decodeTalk(name))

export default function Talk({ route }: { readonly route: TalkRoute }) {
  const name = route.talk
  const own = useOwnTalk()
  const other = useMemo(() => (name ? readTalk(name) : undefined), [name])
  const read = other ?? { talk: own }
  const canPresent = 'talk' in read && read.talk.slides.length > 0
  const isPresented = route.slide !== undefined
  useEffect(() => {
    if (isPresented && !canPresent) void navigate({ screen: 'talk', talk: name }, { entry: 'replaced' })
  }, [isPresented, canPresent, name])
  return isPresented && canPresent ? <Presented name={name} talk={read.talk} /> : <TalkList name={name} read={read} />
}

function Presented({ name, talk }: { readonly name: string; readonly talk: StoredTalk }) {
  const slides = useOpened(useCallback(() => openSlides(talk.slides), [talk.slides]))
  const add = (indexes: readonly number[]): void => void addSlides(indexes.map((index) => talk.slides[index]))
  const sharedAddress = (slide: number): string =>
    writeAddress({ route: { screen: 'talk', talk: name || encodeTalk(talk), slide }, link: '' })
  return (
    slides && (
      <TalkPlayer
        title={titleOfTalk(talk)}
        slides={slides}
        add={name ? add : undefined}
        sharedAddress={sharedAddress}
      />
    )
  )
}
