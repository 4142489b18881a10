// Tells the properties of Spring from others.

export const isSpringKey = (key: string): boolean => /^spring\.(kafka|cloud\.stream)\./.test(key)

/** Whether a key limits its document to a profile. */
export const isProfileKey = (key: string): boolean => /^spring\.(profiles|config\.activate\.on-?profile)$/i.test(key)
