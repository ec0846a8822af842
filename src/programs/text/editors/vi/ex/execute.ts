import type { Session } from '../session';
import { type ExTable, findCommand } from './command';
import { fileCommands } from './files';
import { ExError, readRange } from './range';
import { textCommands } from './text';
import { viewCommands } from './view';

const commands: ExTable = { ...textCommands, ...fileCommands, ...viewCommands };

/** Commands that vim has and that this build lacks, as a small one says it. */
const MISSING =
  /^(sp(l(i(t)?)?)?|vs(p(l(i(t)?)?)?)?|new|vne(w)?|tabnew|tabe(dit)?|dif\w*|mak(e)?|gr(ep)?|vim(grep)?|fold?|let|if|call|fu\w*|au\w*|sy(ntax)?|hi\w*|ter(minal)?|com(mand)?|ec(ho)?|exe(cute)?|py\w*|lua|filet\w*)$/;

/** One or several commands with `|` between them. Throws ExError. */
export async function execute(session: Session, text: string): Promise<void> {
  const line = text.replace(/^[\s:]+/, '');
  if (line === '' || line.startsWith('"')) return;
  const { range, rest } = readRange(session.editor, line);
  const { lines } = session.editor.buffer.document;
  const typed = rest.replace(/^[\s:]+/, '');
  if (typed === '' || typed.startsWith('|')) {
    if (range.given > 0) {
      const at = Math.max(0, Math.min(range.to, lines.length - 1));
      session.editor.surface.setCursor(at, Math.max(0, session.editor.surface.getLine(at).search(/\S/)));
    }
    if (typed !== '') await execute(session, typed.slice(1));
    return;
  }
  const word = /^(?:[a-zA-Z]+|[!&<>=#])/.exec(typed)?.[0] ?? '';
  const split = letters(word);
  const found = findCommand(commands, split);
  if (!found) {
    if (MISSING.test(word)) throw new ExError('E319: Sorry, the command is not available in this version');
    throw new ExError(`E492: Not an editor command: ${line}`);
  }
  const { name, command } = found;
  let args = typed.slice(split.length);
  const force = (command.bang ?? false) && args.startsWith('!') && !/^[a-z]*$/.test(`${name}!`);
  if (!force && args.startsWith('!') && /^[a-zA-Z]/.test(name)) throw new ExError(`E477: No ! allowed`);
  if (force) args = args.slice(1);
  args = args.replace(/^\s+/, '');
  let next = '';
  if (!command.takesBar) {
    const bar = /(?<!\\)\|/.exec(args);
    if (bar) [args, next] = [args.slice(0, bar.index), args.slice(bar.index + 1)];
    args = args.replaceAll('\\|', '|');
  }
  if (!command.args) args = args.trim();
  if (range.given > 0) {
    if (!command.ranged) throw new ExError('E481: No range allowed');
    if (range.from > range.to) throw new ExError('E493: Backwards range given');
    if (range.to >= lines.length || range.from < (name === 'read' || name === 'put' ? -1 : 0))
      throw new ExError('E16: Invalid range');
  }
  if (!command.args && args !== '') throw new ExError(`E488: Trailing characters: ${args}`);
  await command.run({ name, force, range, args, session });
  if (next !== '' && session.editor.status === null) await execute(session, next);
}

/** A command may be followed by its arguments at once where these can't be letters of a name: `s/a/b`, `kx`, `d5`. */
function letters(word: string): string {
  if (/^k[a-zA-Z]$/.test(word)) return 'k';
  if (/^s[cgiI&r]*$/.test(word) && !/^(sc|si|sr|sg)$/.test(word)) return word === 's' ? 's' : word;
  return word;
}
