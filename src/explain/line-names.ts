/** What a sentence calls a line: enough to find it, without giving a missing command away. */
import { pathsIn, verbOf } from './edits/tokens';
import { isCommand, type Line } from './work/line';
import { saveOf } from './work/saves';

/** The text between `;`, `&&`, `||` and line ends that aren't quoted. */
const STATEMENT = /(?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|(?!&&|\|\|)[^;\n])+|&&|\|\|/gs;
const NO_COMMAND = /^(for |done\b|fi\b|&&|\|\||$)/;
const PREFIX = /^(?:[\s\\({]+|(?:do|then|else|if|while|until|sshpass -p ?\S+)\s)+/;
/** A shell of another user or machine, with the commands for it. */
const IN_SHELL = /^(?:(?:su|runuser|sh|bash)\b[^'"]* -l?c|ssh [^'"]*\S) (['"])(.*)\1$/s;

/** These say little without the word that follows. */
const PCS_TOPIC =
  /^pcs (cluster (node|link)|quorum device|stonith (level|sbd)|resource (group|op)|acl (role|user)|booth ticket) [a-z]+\b/;

function writes(command: string): boolean {
  const verb = verbOf(command);
  if (verb === 'sed') return / (-\w*i|--in-place)|>/.test(command);
  return verb === 'tee' || (/^(echo|printf|cat)$/.test(verb) && />|\btee\b/.test(command));
}

/** The file of a command that does nothing but write one. */
export const fileWrittenBy = (command: string): string | undefined =>
  saveOf(command)?.path ?? (writes(command) ? pathsIn(command).at(-1) : undefined);

/** The commands of a list, a loop or another shell. That shell stays whole if `word` is one of its own. */
function commandsIn(text: string, word: string): string[] {
  return (/(?<!<)<<(?!<)/.test(text) ? [text] : (text.match(STATEMENT) ?? []))
    .map((part) => part.replace(PREFIX, '').trim())
    .filter((part) => !NO_COMMAND.test(part))
    .flatMap((part) => {
      const inner = IN_SHELL.exec(part)?.[2];
      return inner?.includes(word) ? commandsIn(inner, word) : part;
    });
}

function nameOfCommand(command: string): string {
  // Called by its tool alone, it would seem to be one of the student's other lines.
  if (/^(firewall-cmd --[a-z-]+|targetcli \w+)$/.test(command)) return command;
  const [, node, action] = /^targetcli (\S*\/\S*) ([a-z_]+)\b/.exec(command) ?? [];
  if (node) return `targetcli ${node.replace(/^.*iqn.*\/(?=.)/, '…/')} ${action}`;
  const plain = command.replace(/^pcs -f \S+/, 'pcs').replace(/^\/\S*\//, '');
  const [verb, path] = [PCS_TOPIC.exec(plain)?.[0] ?? verbOf(plain), fileWrittenBy(plain)];
  if (plain.startsWith('yum ')) return verb.replace('dnf', 'yum');
  return path === undefined ? verb : `${verb} … ${path}`;
}

/** A line's verb, with the file if it only writes one. A save is called by its file. `word` is the part of interest. */
export function nameOf(line: Line, word = ''): string {
  if (!isCommand(line)) return line.machine;
  const commands = commandsIn(line.command, word);
  const own = word === '' ? undefined : commands.find((command) => command.includes(word));
  // Without a word, what is said of a list needn't be true of its first command.
  const rest = own === undefined && commands.length > 1 ? '; …' : '';
  return saveOf(line.command)?.path ?? nameOfCommand(own ?? commands[0] ?? line.command) + rest;
}

/** A line's name up to a wrong word in it. Empty if that is the program. */
export function nameBefore(line: Line, word: string): string {
  const words = nameOf(line, word).split(' ');
  const at = saveOf(line.command) ? -1 : words.indexOf(word);
  return (at < 0 ? words : words.slice(0, at)).join(' ').replace(/ …$/, '');
}

/** Enough of a line to tell it from others with its verb. */
export function brief(line: Line): string {
  const name = nameOf(line);
  const rest = line.command.startsWith(name) ? line.command.slice(name.length) : '';
  const [, operand] = /^(?: --[\w-]+)* ([^\s'"-][^\s'"]*|--[\w-]+=[^\s'"]+)(?= |$)/.exec(rest) ?? [];
  return operand === undefined || /^(nmcli c\w* add|vgcreate|lvcreate|lvextend)$/.test(name)
    ? name
    : `${name} ${operand}`;
}

/** Among several that are created or changed, a step is told by its resource. */
export const stepName = (line: Line): string =>
  /^pcs (\S+ create|(resource|stonith) (update|meta)) /.test(line.command) ? brief(line) : nameOf(line);
