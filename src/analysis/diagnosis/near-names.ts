import { peekInode } from '../../machine/files';
import { nearest } from '../../text/nearest';
import type { Translated } from '../../text/translated';
import type { Machine } from '../../world/machine';

/** The existing name that a misspelt or truncated one stands for, unless several are equally likely. */
export function nearName(word: string, names: readonly string[]): string | undefined {
  const others = [...new Set(names)].filter((name) => name !== word);
  const near = nearest(word, others);
  // Of equally near names, `nearest` returns the first.
  if (near !== undefined) return near === nearest(word, others.toReversed()) ? near : undefined;
  const extended = word === '' ? [] : others.filter((name) => name.startsWith(word) || word.startsWith(name));
  return extended.length === 1 ? extended[0] : undefined;
}

/** The existing path that differs from a missing one only by misspelt components. */
export function nearPath(machine: Machine, path: string): string | undefined {
  let found = '';
  for (const part of path.split('/').filter(Boolean)) {
    const folder = peekInode(machine, found || '/');
    const names = Object.keys(folder?.kind === 'directory' ? folder.entries : {});
    const name = names.includes(part) ? part : nearName(part, names);
    if (name === undefined) return undefined;
    found += `/${name}`;
  }
  return found;
}

/** Adds the near name to a sentence that says that something doesn't exist. */
export const withNearName = (text: Translated, near: string | undefined): Translated =>
  near === undefined
    ? text
    : { ko: `${text.ko} 가장 비슷한 것은 ${near}입니다.`, en: `${text.en} The closest match is ${near}.` };
