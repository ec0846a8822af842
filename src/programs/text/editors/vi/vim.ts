import { FileError, readFile } from '../../../../machine/files';
import { boundProcess } from '../../../../shell/bound';
import { openInput } from '../../../../shell/openpath';
import { type Process, ProcessEndedError, type Program } from '../../../../shell/process';
import { isTerminalTty } from '../../../../shell/terminaltty';
import { exitWith, failWith } from '../../../kit/errors';
import { type Admit, ownSyntax } from '../../../kit/own-syntax';
import { programName } from '../../../kit/program';
import { Display } from './display';
import { Editor } from './editor';
import { execute } from './ex/execute';
import { toLine } from './ex/lines';
import { ExError } from './ex/range';
import { listSwaps, openRecovered, recoveryFileOf } from './recovery';
import { Session } from './session';

const VERSION = 'VIM - Vi IMproved 8.2 (2019 Dec 12)';

/** How an editor was called. */
interface Call {
  readonly names: string[];
  /** `+N`, `+/pattern`, `-c command`: what is done with the first file. */
  readonly commands: string[];
  readonly readOnly: boolean;
  readonly recover: boolean;
  readonly wrong: string | null;
}

function callOf(words: string[], admit: Admit): Call {
  const names: string[] = [];
  const commands: string[] = [];
  const given = new Set<string>();
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (word === '--') {
      names.push(...words.splice(0));
    } else if (word.startsWith('+')) commands.push(word.slice(1) || '$');
    else if (word === '-c' || word === '--cmd') commands.push(words.shift() ?? '');
    else if (/^-[uUisSwWTt]$/.test(word) && admit(word)) words.shift();
    else if (word === '-' || !word.startsWith('-')) names.push(word);
    else if (/^-[RrNnZbeEymMvXx]+$/.test(word)) {
      for (const letter of word.slice(1)) if (!admit(`-${letter}`)) given.add(letter);
    } else if (!admit(word)) return { names, commands, readOnly: false, recover: false, wrong: word };
  }
  return { names, commands, readOnly: given.has('R'), recover: given.has('r'), wrong: null };
}

/** What vim says where no screen can be drawn. */
async function withoutScreen(process: Process): Promise<number> {
  if (!process.stdout.isTerminal) await process.stderr.write('Vim: Warning: Output is not to a terminal\n');
  if (!process.stdin.isTerminal) await process.stderr.write('Vim: Warning: Input is not from a terminal\n');
  return failWith(process, 'Vim: Error reading input, exiting...\nVim: Finished.');
}

/** Lines of `~/.vimrc`, each a command of the `:` prompt. */
async function configure(session: Session): Promise<void> {
  const { process, editor } = session;
  const path = `${process.env.HOME ?? '/root'}/.vimrc`;
  let text: string;
  try {
    text = readFile(process.machine, path, process.credentials);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return;
  }
  const problems: string[] = [];
  for (const [at, line] of text.split('\n').entries()) {
    try {
      await session.execute(line.trim());
    } catch (error) {
      if (!(error instanceof ExError)) throw error;
      problems.push(`line ${String(at + 1).padStart(4)}:`, error.message);
    }
  }
  editor.say('');
  if (problems.length > 0) await session.display.show([`Error detected while processing ${path}:`, ...problems]);
}

async function loop(session: Session): Promise<number> {
  const { editor, display } = session;
  while (editor.status === null) {
    if (!display.hasKeys) await display.draw(editor);
    const key = await display.key();
    if (key === null) return 1;
    if (key !== '') await session.press(key);
  }
  return editor.status;
}

/** Begins with the first file. False: the user left at once. */
async function begin(session: Session, call: Call, piped: string | null): Promise<boolean> {
  const { editor } = session;
  await configure(session);
  if (piped !== null) {
    editor.buffer.takeText(piped);
    // It lies in no file, so that it counts as changed.
    editor.buffer.document.saved = -1;
  } else {
    editor.names = call.names;
    const [name = ''] = call.names;
    const isOpen = await (call.recover
      ? openRecovered(session, name, call.readOnly)
      : session.open(name, call.readOnly));
    if (!isOpen) return false;
  }
  for (const command of call.commands) {
    if (/^\d+$/.test(command)) toLine(session, Number(command) - 1);
    else await session.execute(command);
  }
  return true;
}

/** vim 8.2 on its terminal: `vi` is the small one, `vim` shows more. */
export const vi: Program = ownSyntax(
  {
    works: '+ -c --cmd -R -r --version',
    harmless: '-b -i -N -n -T -u -U -v -X --clean --noplugin --not-a-term',
    unsimulated: '-E -e -M -m -S -s -t -W -w -x -y -Z -A -C -d -H -l -O -o -p -V',
    refused: '-D -g -h -L -q --help --literal --nofork --remote --serverlist --servername --startuptime',
  },
  async (process, words, admit) => {
    const name = programName(process);
    if (words.includes('--version')) return exitWith(process, `${VERSION}\n`);
    const call = callOf(words, admit);
    if (call.wrong !== null)
      return failWith(process, `${VERSION}\nUnknown option argument: "${call.wrong}"\nMore info with: "vim -h"`);

    const { running } = boundProcess(process);
    const { recover } = call;
    if (recover && call.names.length === 0) return exitWith(process, listSwaps(process));

    const terminal = running.tty;
    const isPiped = call.names[0] === '-';
    if (!isTerminalTty(terminal) || !process.stdout.isTerminal || (!process.stdin.isTerminal && !isPiped)) {
      return withoutScreen(process);
    }
    if (isPiped) await process.stdout.write('Vim: Reading from stdin...\n');
    const piped = isPiped ? await process.stdin.readAll() : null;
    const keys = await openInput(process, '/dev/tty');
    const editor = new Editor(process, /^(vim|rvim|vimdiff)$/.test(name));
    const display = new Display(process, terminal, keys);
    const session = new Session(editor, display, execute);
    running.recoveryFiles = () => editor.buffers.flatMap(recoveryFileOf);
    // A new size is no key: it only wakes the one who waits for one.
    process.onSignal('WINCH', () => terminal.unread('\x1b[0R'));
    const readOnly = call.readOnly || name === 'view';
    let status = 1;
    try {
      await display.open();
      if (await begin(session, { ...call, readOnly, recover }, piped)) status = await loop(session);
    } catch (error) {
      // Whoever was thrown out finds what they typed in the swap file.
      if (error instanceof ProcessEndedError)
        for (const { document, swap } of editor.buffers) if (document.isModified) swap?.abandon();
      throw error;
    } finally {
      running.recoveryFiles = null;
      for (const { swap } of editor.buffers) swap?.remove();
      terminal.setRaw(false);
      keys.close();
    }
    await display.close();
    return status;
  },
);
