// The list of labs, in the order of their tabs. A new lab is a folder and an entry in this list.

export type LabEntry = {
  /** Its name in scenarios and links. */
  readonly name: string
  readonly folder: string
  /** The tab label. */
  readonly title: string
  /** The link names of its presets, separated by spaces. They determine which lab to load for a link. */
  readonly presets: string
}

// biome-ignore format: one entry per lab.
export const labs: readonly LabEntry[] = [
  { name: 'client', folder: 'client', title: 'Connections',
    presets: 'two-dead claim all-dead leader tick fail kernels syn limits dns tls stale backoff rolling draft starve fan-out reboot' },
  { name: 'requests', folder: 'client/requests', title: 'Requests',
    presets: 'mute boundary late retries delivery linger dead refused moves close block class twice memory no-id ordered call admin' },
  { name: 'quorum', folder: 'quorum', title: 'KRaft quorum',
    presets: 'enough kip1236 kip1236p answer beacon first return cutoff edge below asym pause resign oneway five churn slow observer update spin' },
  { name: 'replication', folder: 'replication', title: 'Replication',
    presets: 'k1555-1 k1555-2 k1555-31 k1555-32 lag-one k1555-r2 acks3 min-isr min-only appended unclean kip101 prefer rejoin kip279 k7128 last-one elr crashes elr-max unclean2 zombie' },
  { name: 'groups', folder: 'groups', title: 'Consumer groups',
    presets: 'slow-batch crash slow-member restart gc-pause kip62 heartbeat endless deploy reread' },
]

/**
 * Imports one entry file of a lab. `files` is an `import.meta.glob` of that file in all lab folders.
 * Rejects if there is no such lab, or if its script cannot be fetched.
 */
export async function importLabFile<Module>(
  files: Record<string, () => Promise<Module>>,
  name: string,
  file: string,
): Promise<Module> {
  const load = files[`./${labs.find((lab) => lab.name === name)?.folder}/${file}`]
  if (load === undefined) throw new Error(`there is no lab ${name}`)
  return load()
}

/** The lab that has a preset with this link name, or undefined if none does. */
export const labOfPreset = (link: string): string | undefined =>
  labs.find(({ presets }) => presets.split(' ').includes(link))?.name
