/** A configuration counts by what its program reads, in whichever file and spelling. */
import { topicOf } from '../../lab/effects/fact';
import { SOURCES } from '../../lab/effects/sources';
import type { Entry } from '../../lab/grading/state';
import { isUnder } from '../../storage/mounts';
import { isMentioned } from '../patterns';

const TEXT = /^file (\S+)(?: line (.*))?$/;

/** The word by which a line of the file names what a key is about. */
function keywordOf(key: string): string {
  const plain = key.replace(/ permanent$/, '');
  return (topicOf(key) === 'setting' ? plain.split(/[ ./]/).at(-1) : plain.split(' ')[1]) ?? plain;
}

/** Whether other changes say what is read from a file, or from one of its lines. A line that no fact shows still counts. */
export function isRestated({ subject, key }: Entry, changes: readonly Entry[]): boolean {
  const [, path, line] = TEXT.exec(key) ?? [];
  const source = path && SOURCES.find(({ paths }) => paths?.some((each) => isUnder(path, each)));
  // Of a unit file, the facts show only whether its service runs.
  if (!source || source.topics.includes('service')) return false;

  const read = changes.filter((each) => each.subject === subject && source.topics.includes(topicOf(each.key)));
  return read.some((each) => line === undefined || isMentioned(line, keywordOf(each.key)));
}
