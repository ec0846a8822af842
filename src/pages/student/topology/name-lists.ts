export type Names = readonly string[];

export const and = (names: Names): string =>
  names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;

/** The names as the subject of an English verb. */
export const are = (names: Names, one = 'is', many = 'are'): string => `${and(names)} ${names.length > 1 ? many : one}`;

export const list = (names: Names): string => names.join(', ');
