/** A save in an editor is a line that writes the whole file, as an author's script does it. */
import { quoteIfNeeded } from '../../shell/bash/quote';

export interface Save {
  readonly path: string;
  readonly content: string;
}

export function saveCommand({ path, content }: Save, withSudo = false): string {
  const lines = content.split('\n');
  let end = 'END';
  while (lines.some((line) => line.trim() === end)) end += '_';
  const writer = withSudo ? `sudo tee > /dev/null ${quoteIfNeeded(path)}` : `cat > ${quoteIfNeeded(path)}`;
  return `${writer} <<'${end}'\n${content.replace(/(?<=[^\n])$/, '\n')}${end}`;
}

const SAVE = /^(?:cat *>|sudo tee > \/dev\/null) *'?(\/[^\s']+)'? *<< *(['"]?)(\w+)\2\n((?:.*\n)*)\3$/;

/** Undefined unless the command only writes a fixed text to a file. */
export function saveOf(command: string): Save | undefined {
  const [, path, quote, , content = ''] = SAVE.exec(command) ?? [];
  return path === undefined || (quote === '' && /[$`\\]/.test(content)) ? undefined : { path, content };
}
