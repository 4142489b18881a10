import { create } from 'zustand'

/** With `isOfTalk`, a link to the user's talk follows the text. */
export type ShareStatus = { readonly text: string; readonly isPending?: boolean; readonly isOfTalk?: boolean }

/** The outcome of the last action of the Share menu, or of its key. */
export const useShareStatus = create<ShareStatus | undefined>()(() => undefined)

export const setShareStatus = (status: ShareStatus | undefined): void => useShareStatus.setState(status, true)
