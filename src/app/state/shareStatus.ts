import { create } from 'zustand'

export type ShareStatus = { readonly text: string; readonly isPending?: boolean }

/** The outcome of the last action of the Share menu, or of its key. */
export const useShareStatus = create<ShareStatus | undefined>()(() => undefined)

export const setShareStatus = (status: ShareStatus | undefined): void => useShareStatus.setState(status, true)
