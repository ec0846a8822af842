import { latinFromHangul, withLatinArguments } from '../hangul';
import { DEFAULT_PATH } from '../lookup';
import { type Correction, deviceOf } from '../tty';
import { plainFromSlide } from '../typography';
import type { Shell } from './shell';

/** How a status report or a web page, whose command succeeds, says that something is wrong. */
const TROUBLE = /\b(Stopped|FAILED|Failed|DISABLED|Forbidden|Error|Usage)\b/;

/** `[root@node1 ~]# `, `root@node1:~$ `, `node1# ` or only the sign, as guides print them before a command. */
const PROMPT = /^(?:\[[\w.-]+@[^\]]+\] ?|[\w.-]+@[\w.-]+:\S*?|[\w.-]*)[#$] +/;

/** After a line has ended, tells the terminal what was probably meant, or else how it went. */
export function offerNote(shell: Shell, command: string): void {
  const device = deviceOf(shell.running.tty);
  if (!device?.hooks.offer) return;
  const { status } = shell;
  // A backslash before an empty line continues nothing.
  const line = command.replace(/ \\\n\s*$/, '').trim();
  const output = device.takeWritten();
  const why = status !== 0 || TROUBLE.test(output) ? 'failure' : 'success';
  const correction = correctionOf(shell, line) ?? (why === 'failure' ? argumentCorrection(shell, line, output) : null);
  device.hooks.offer(correction ?? { why, line, machine: shell.process.machineName, status, output });
}

/** The line that was meant by one typed with the keyboard switched to Hangul, or copied from a slide or a guide. */
function correctionOf(shell: Shell, typed: string): Correction | null {
  const word = firstWord(typed);
  const meant = latinFromHangul(word);
  if (meant !== null && !isKnown(shell, word) && isKnown(shell, meant))
    return { line: latinFromHangul(typed) ?? typed, why: 'hangul' };
  const plain = plainFromSlide(typed);
  const line = plain ?? typed;
  const command = withoutPrompt(line);
  if (command !== line && isKnown(shell, firstWord(command))) return { line: command, why: 'prompt' };
  const [before, last] = shell.history.slice(-2);
  if (/^--?[a-z]/i.test(line) && before !== undefined && last?.trim() === typed)
    return { line: `${(plainFromSlide(before) ?? before).trim().replace(PROMPT, '')} ${line}`, why: 'wrapped' };
  return plain === null ? null : { line: plain, why: 'typography' };
}

/** The word that was meant is often in the usage text that the mistake brought up, or in an earlier command. */
function argumentCorrection(shell: Shell, typed: string, output: string): Correction | null {
  const line = withLatinArguments(typed, [output, ...shell.history].join('\n'));
  return line !== null && isKnown(shell, firstWord(line)) ? { line, why: 'hangul' } : null;
}

/** Each line of a pasted block may begin with the first one's prompt. */
function withoutPrompt(text: string): string {
  const prompt = PROMPT.exec(text)?.[0];
  return prompt === undefined ? text : text.slice(prompt.length).replaceAll(`\n${prompt}`, '\n');
}

const firstWord = (line: string): string => line.split(/[\s;|&<>()]/)[0] ?? '';

function isKnown(shell: Shell, name: string): boolean {
  if (Object.hasOwn(shell.interpreter.builtins, name) || shell.functions.has(name) || shell.aliases.has(name))
    return true;
  const { machine, cwd, credentials } = shell.process;
  const path = shell.vars.get('PATH') ?? DEFAULT_PATH;
  return shell.running.table.resolve([name], { machine, path, cwd, as: credentials }).kind === 'found';
}
