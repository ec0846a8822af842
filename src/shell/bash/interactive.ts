import { suppress } from '../../kernel/expected-errors';
import { InterruptedError } from '../../kernel/tasks';
import { FileError, readFileIfThere, writeFile } from '../../machine/files';
import { PatternLimitError } from '../../text/regex/limit';
import type { World } from '../../world/world';
import { BoundInput } from '../bound';
import { isExhaustion } from '../memory';
import { streamFailure } from '../openfile';
import { LineEditor } from '../readline/editor';
import { expandHistory, hereDocumentBodies } from '../readline/history';
import { deviceOf } from '../tty';
import { expandAliases } from './aliases';
import { complete, prepareCompletion } from './complete';
import { INTERRUPT, ShellExit } from './errors';
import { guarded, runPendingTraps, runSource, runText } from './execute';
import { expandText } from './expand';
import { jobLine, stateOf } from './joblist';
import { offerNote } from './offers';
import { decodePrompt } from './prompt';
import { resume } from './resume';
import type { Shell } from './shell';
import { needsAnotherLine, parseSource } from './syntax';
import { parseWord } from './words';

/** What one reading of a line gave. */
type Read =
  { readonly kind: 'line'; readonly text: string } | { readonly kind: 'interrupt' } | { readonly kind: 'end' };

/** What an interactive shell has before it reads its startup files. */
export function prepareInteractive(shell: Shell): void {
  const { vars } = shell;
  if (vars.get('PS1') === undefined) vars.force('PS1', '\\s-\\v\\$ ');
  if (vars.get('PS2') === undefined) vars.force('PS2', '> ');
  vars.force('HISTFILE', `${shell.process.credentials.home}/.bash_history`);
  vars.force('HISTSIZE', '500');
  vars.force('HISTFILESIZE', '500');
  shell.options.add('histexpand');
  shell.options.add('history');
  shell.options.add('emacs');
  if (deviceOf(shell.running.tty)) shell.options.add('monitor');
  updateSize(shell);
}

/** The loop of an interactive shell. */
export async function runInteractive(shell: Shell): Promise<void> {
  loadHistory(shell);
  shell.running.onHangUp = (world, rewritten) => keepHistory(shell, world, rewritten);
  const device = deviceOf(shell.running.tty);
  if (device) device.foreground = shell.running.group;
  try {
    await resumeTerminal(shell);
    await loop(shell);
  } finally {
    saveHistory(shell);
  }
}

async function resumeTerminal(shell: Shell): Promise<void> {
  const { resumption } = shell.running;
  if (!resumption) return;

  await interruptible(shell, () => resume(shell, resumption).then(() => true));
  shell.running.resumption = undefined;
}

async function loop(shell: Shell): Promise<void> {
  for (;;) {
    await notifyJobs(shell);
    const notices = shell.running.table.notices.take(shell.process.world);
    if (notices !== '') await shell.writeError(notices);
    const command = await readCommand(shell);
    if (command === null) {
      if (await mayEnd(shell)) return;
      continue;
    }
    if (command.trim() === '') continue;
    shell.warnedOfJobs = false;
    shell.running.table.runtime.begin('command.typed', shell.process.machineName, { line: command.trim() });
    const ended = shell.running.table.onTyped?.(shell.process, command);
    deviceOf(shell.running.tty)?.takeWritten();
    const goOn = await interruptible(shell, () =>
      runSource(shell, { text: expandInput(shell, command), file: '', firstLine: shell.line, command: false }),
    );
    if (!goOn) throw new ShellExit(shell.status);
    ended?.(shell.status);
    offerNote(shell, command);
    await interruptible(shell, () => guarded(shell, () => runPendingTraps(shell)));
  }
}

function expandInput(shell: Shell, command: string): string {
  return shell.shopts.has('expand_aliases') ? expandAliases(command, shell.aliases) : command;
}

/** Runs something that ^C or a limit may break off; the session outlasts both. */
async function interruptible(shell: Shell, body: () => Promise<boolean>): Promise<boolean> {
  const line = { isAbandoned: false };
  shell.typedLine = line;
  try {
    return await body();
  } catch (error) {
    const isInterrupt = error instanceof InterruptedError && error.reason === INTERRUPT;
    if (!isInterrupt && !isExhaustion(error) && !(error instanceof PatternLimitError)) throw error;
    shell.interrupted = false;
    shell.status = isInterrupt ? 130 : 1;
    shell.loopDepth = 0;
    shell.conditionDepth = 0;
    if (!line.isAbandoned) await shell.writeError(isInterrupt ? '\n' : `bash: ${streamFailure(error)}\n`);
    return true;
  } finally {
    shell.typedLine = null;
  }
}

/** ^D: whether the shell may end. */
async function mayEnd(shell: Shell): Promise<boolean> {
  await shell.writeError(shell.login ? 'logout\n' : 'exit\n');
  if (shell.warnedOfJobs || !shell.jobs.all.some((job) => stateOf(job).kind === 'stopped')) return true;
  await shell.writeError('There are stopped jobs.\n');
  shell.warnedOfJobs = true;
  return false;
}

/** Tells of jobs that ended since the last prompt. */
async function notifyJobs(shell: Shell): Promise<void> {
  for (const job of [...shell.jobs.all]) {
    const state = stateOf(job);
    if (state.kind === 'done') {
      await shell.writeError(jobLine(shell.jobs, job, {}));
      shell.jobs.remove(job);
    } else if (state.kind === 'stopped' && job.told === 'running') {
      job.told = 'stopped';
      await shell.writeError(`\n${jobLine(shell.jobs, job, {})}`);
    }
  }
}

/** Reads a whole command, with continuation prompts. Null at the end of input. */
async function readCommand(shell: Shell): Promise<string | null> {
  const promptCommand = shell.vars.get('PROMPT_COMMAND');
  if (promptCommand) {
    const { status } = shell;
    await guarded(shell, () =>
      runText(shell, promptCommand, { text: promptCommand, file: '', firstLine: 1, command: false }),
    );
    shell.status = status;
  }
  let text = '';
  for (;;) {
    const prompt = await promptText(shell, text === '' ? 'PS1' : 'PS2');
    const read = await readLine(shell, prompt);
    if (read.kind === 'interrupt') {
      shell.status = 130;
      // A quote that is never closed ends here.
      if (text !== '') offerNote(shell, text);
      return '';
    }
    if (read.kind === 'end') {
      if (text === '') return null;
      // The end of input within a command: bash says so and goes on.
      const { problem } = parseSource(text);
      for (const message of problem?.messages ?? []) await shell.writeError(`${shell.name}: ${message.text}\n`);
      shell.status = 2;
      return '';
    }
    const line = await expandEvents(shell, read.text, text);
    if (line === null) return '';
    text += `${line}\n`;
    if (needsAnotherLine(text)) continue;
    remember(shell, text.replace(/\n$/, ''));
    return text;
  }
}

/** History expansion. Null: nothing to run. */
async function expandEvents(shell: Shell, line: string, earlier: string): Promise<string | null> {
  if (!shell.options.has('histexpand')) return line;
  const bodies = hereDocumentBodies(line, earlier);
  const expansion = expandHistory(line, shell.history, shell.historyBase, bodies);
  if (expansion.kind === 'same') return line;
  if (expansion.kind === 'error') {
    await shell.writeError(`${shell.name}: ${expansion.message}\n`);
    return null;
  }
  await shell.writeError(`${expansion.text}\n`);
  if (!expansion.print) return expansion.text;
  remember(shell, expansion.text);
  return null;
}

function remember(shell: Shell, text: string): void {
  const control = (shell.vars.get('HISTCONTROL') ?? '').split(':');
  const line = text.includes('<<') ? text : joinLines(text);
  if (line.trim() === '') return;
  if ((control.includes('ignorespace') || control.includes('ignoreboth')) && line.startsWith(' ')) return;
  const same = shell.history[shell.history.length - 1] === line;
  if (same && (control.includes('ignoredups') || control.includes('ignoreboth'))) return;
  shell.history.push(line);
  const limit = Number(shell.vars.get('HISTSIZE') ?? '500');
  while (limit >= 0 && shell.history.length > limit) {
    shell.history.shift();
    shell.historyBase++;
  }
}

/** A command of several lines as one, as `cmdhist` keeps it. */
function joinLines(text: string): string {
  return text
    .split('\n')
    .map((line, index, all) => {
      if (index === all.length - 1) return line;
      if (line.endsWith('\\')) return line.slice(0, -1);
      return /(?:^|\s)(?:do|then|else|in|\{|\()\s*$|[;&|{(]\s*$/.test(line) ? `${line} ` : `${line}; `;
    })
    .join('');
}

async function promptText(shell: Shell, name: 'PS1' | 'PS2'): Promise<string> {
  const decoded = decodePrompt(shell, shell.vars.get(name) ?? '');
  if (!shell.shopts.has('promptvars') || !/\$[\w{(]|`/.test(decoded)) return decoded;
  const { status } = shell;
  let text = decoded;
  await guarded(shell, async () => {
    text = await expandText(shell, parseWord(`"${decoded.replaceAll('"', '\\"')}"`));
  });
  shell.status = status;
  return text;
}

function updateSize(shell: Shell): void {
  const { tty } = shell.running;
  if (!tty) return;
  shell.vars.force('COLUMNS', String(tty.columns));
  shell.vars.force('LINES', String(tty.rows));
}

/** Reads one line: with the editor on a terminal, else as it comes. */
async function readLine(shell: Shell, prompt: string): Promise<Read> {
  const device = deviceOf(shell.running.tty);
  const stdin = shell.running.fds.get(0);
  if (!stdin) return { kind: 'end' };
  if (!device || !stdin.isTerminal) {
    await shell.writeError(prompt.replace(/[\x01\x02]/g, ''));
    const line = await new BoundInput(shell.process, stdin).readLine();
    return line === null ? { kind: 'end' } : { kind: 'line', text: line };
  }
  updateSize(shell);
  const editor = new LineEditor(
    {
      prompt,
      columns: device.columns,
      history: shell.history,
      complete: (line, cursor) => complete(shell, line, cursor),
    },
    shell.killed,
  );
  device.setRaw(true);
  device.setEcho(false);
  try {
    device.draw(editor.start());
    for (;;) {
      const keys = await stdin.read(shell.process);
      if (keys === null) return { kind: 'end' };
      editor.resize(device.columns);
      const { output, result, rest } = await feed(shell, editor, keys);
      device.draw(output);
      if (!result) continue;
      device.unread(rest);
      shell.killed = editor.killed;
      return result;
    }
  } finally {
    device.setRaw(false);
    device.setEcho(true);
  }
}

/** Gives keys to the editor; before each Tab, what it needs is loaded. */
async function feed(shell: Shell, editor: LineEditor, keys: string): Promise<ReturnType<LineEditor['feed']>> {
  let output = '';
  let from = 0;
  for (let tab = keys.indexOf('\t'); tab >= 0; tab = keys.indexOf('\t', from)) {
    const before = editor.feed(keys.slice(from, tab));
    output += before.output;
    if (before.result) return { ...before, output, rest: before.rest + keys.slice(tab) };
    await prepareCompletion(shell, editor.line, editor.cursor);
    output += editor.feed('\t').output;
    from = tab + 1;
  }
  const last = editor.feed(keys.slice(from));
  return { ...last, output: output + last.output };
}

function loadHistory(shell: Shell): void {
  const text = readFileIfThere(shell.process.machine, shell.vars.get('HISTFILE') ?? '');
  if (text === undefined) return;
  const lines = text.split('\n').filter((line) => line !== '');
  const limit = Number(shell.vars.get('HISTSIZE') ?? '500');
  shell.history = lines.slice(-Math.max(0, limit));
  shell.historySaved = shell.history.length;
}

/** Writes the session's lines behind those in the file. */
function saveHistory(shell: Shell): void {
  if (shell.process.running.machine?.power !== 'running') return;
  shell.running.table.runtime.transact((world) => keepHistory(shell, world));
}

/** In another world, the first shell of a file also writes the lines that it began with. The other shells add theirs. */
function keepHistory(shell: Shell, world: World, rewritten?: Set<string>): void {
  const path = shell.vars.get('HISTFILE');
  const file = `${shell.running.machineName}:${path}`;
  const all = rewritten?.has(file) === false;
  const lines = all ? shell.history : shell.history.slice(shell.historySaved);
  const machine = world.machines[shell.running.machineName];
  if (!path || lines.length === 0 || !machine) return;
  // A result is refused if an undo has written any other file.
  if (rewritten && !path.endsWith('/.bash_history')) return;
  rewritten?.add(file);

  // A home that can't be written keeps no history; bash says nothing either.
  suppress(FileError, () =>
    writeFile(machine, path, `${lines.join('\n')}\n`, {
      as: shell.running.credentials,
      time: world.epoch + world.now,
      mode: 0o600,
      append: !all,
    }),
  );
}
