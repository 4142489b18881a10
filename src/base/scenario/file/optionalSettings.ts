// Opens a file without the settings whose values its run cannot take.
//
// A file can hold the whole configuration of a system. A setting that one version ignores can be simulated by the next,
// and the file must still open. So such a setting is optional: if the run cannot take its value, it is an open setting.
// For example, queue.buffering.max.ms=0.5 is valid in librdkafka, but linger.ms is a whole number. A value can also
// conflict with another setting, the release or the workload. Only the parser knows all those rules, so it decides.

/** `optional` has an id for each optional setting that the reader met. */
type Attempt<Read> = { readonly read: Read; readonly isValid: boolean; readonly optional: readonly string[] }

/** Reads with each optional setting that fits. If the file is not valid without them either, it has all its problems. */
export function readWithUsableSettings<Read>(attempt: (takes: (id: string) => boolean) => Attempt<Read>): Read {
  const whole = attempt(() => true)
  if (whole.isValid || whole.optional.length === 0) return whole.read
  let best = attempt(() => false)
  if (!best.isValid) return whole.read
  const taken = new Set<string>()
  for (const id of whole.optional) {
    const next = attempt((each) => each === id || taken.has(each))
    if (!next.isValid) continue
    taken.add(id)
    best = next
  }
  return best.read
}
