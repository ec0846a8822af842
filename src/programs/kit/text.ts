/** Returns `one` if the count is 1, otherwise `many`, which defaults to `one` plus "s". */
export function plural(count: number | { readonly length: number }, one: string, many = `${one}s`): string {
  return (typeof count === 'number' ? count : count.length) === 1 ? one : many;
}

/** A count with its noun: `1 user`, `3 users`. */
export function counted(count: number, one: string, many?: string): string {
  return `${count} ${plural(count, one, many)}`;
}

/** Pads a number to two digits with a leading zero. */
export function twoDigits(number: number): string {
  return String(number).padStart(2, '0');
}

/**
 * Quotes a word for the shell if necessary. `apostrophe` replaces each `'`; Python's shlex uses a different sequence.
 */
export function quoteShellWord(word: string, apostrophe = "'\\''"): string {
  const isLiteral = /^[%+,\-./0-9:=@A-Z_a-z]+$/.test(word);
  return isLiteral ? word : `'${word.split("'").join(apostrophe)}'`;
}
