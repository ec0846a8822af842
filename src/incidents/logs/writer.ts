/** Which node wrote a log whose lines name no host. */

import { shortNode } from '../../analysis/why/sentence';
import { baseName, parentPath } from '../../machine/files';
import { type LogFile, piecesOf } from './log-file';
import { entriesOf } from './unwrap';

const OWN_NODE =
  /Result of \S+ operation for \S+ on ([^\s:]+):|(?:Requesting local execution .*|Initiating .* locally) on ([\w.-]+)(?: |$)/;

/** No host's name begins with a question mark. The number behind it keeps the writers of several files apart. */
export const isUnnamed = (node: string): boolean => node.startsWith('?');

/** The controller's lines about its own node tell, or a name in the path that `files` know as well. */
export function writerOf(file: LogFile, files: readonly LogFile[]): string {
  const unnamed = `?${files.indexOf(file) + 1}`;
  const own = new Set<string>();
  for (const { text } of entriesOf(file)) {
    const found = OWN_NODE.exec(text);
    if (found) own.add(shortNode(found[1] ?? found[2] ?? ''));
  }
  if (own.size > 0) return own.size === 1 ? [...own].join() : unnamed;
  const { path, isFromArchive } = file;
  const folder = path.includes('/') ? shortNode(baseName(parentPath(path))) : '';
  const isMentioned = (name: string) => {
    const mention = new RegExp(String.raw`(?:[Nn]ode| on) ${name}(?![\w-])`);
    for (const piece of piecesOf(...files)) if (mention.test(piece)) return true;
    return false;
  };
  const named = /[a-z][a-z-]*\d+(?=(?:[._-][a-z]+)*$)/i.exec(baseName(path))?.[0] ?? shortNode(baseName(path));
  const known = [named, folder].find((name) => /^[\w-]+$/.test(name) && (/^node\d+$/.test(name) || isMentioned(name)));
  // A report has a folder for each node.
  const hasSibling = files.some((other) => parentPath(other.path) !== parentPath(path));
  return known ?? (isFromArchive && hasSibling && folder ? folder : unnamed);
}
