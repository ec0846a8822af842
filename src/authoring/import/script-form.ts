/** A script's step runs in a new shell without a terminal, so what an author types is adapted. */
import { entryOf } from '../../kernel/records';
import { normalizePath, readFileIfThere } from '../../machine/files';
import { quoteIfNeeded, quoteSingle } from '../../shell/bash/quote';
import type { World } from '../../world/world';
import { type Step, withInput } from '../script-text';
import type { Command } from './exercise';

const PASSWORD = 'centos';
/** These only open or leave a shell, which a script expresses with its prompts. */
const CHANGES_SHELL = /^(exit|logout|clear|history|ssh (-\S+ )*[\w@.-]+|(sudo )?su( -l?)?( \w+)?|sudo -[is])$/;
/** The account, other than root's, in which a command opens a shell. */
export const accountOpenedBy = (command: string): string | undefined =>
  /^(?:sudo )?su(?: -l?)? (?!root$)(\w+)$/.exec(command)?.[1];
/** These show something until they are interrupted. */
const WATCHES =
  /^(watch |top$|man |less |tail .*-f|journalctl .*-\w*f\b|ping (?!.*-c)|crm_mon(?!.*(-\w*1|--one-shot)))/;
/** These are put before the commands that follow them. */
export const SETS_UP_SHELL = /^(cd( [^;&|]*)?|(export )?\w+=("[^"]*"|'[^']*'|[^\s;&|]*))$/;

/** Puts the lines of an edit into a file: each setting in place of the one that is there, and the rest at its end. */
function savingCommand(path: string, wanted: readonly string[], present: string | undefined): string {
  const lines = wanted
    .join('\n')
    .trim()
    .split('\n')
    .filter((line) => !/^\s*(\.\.\.|…|:wq!?)\s*$/.test(line));
  const file = quoteIfNeeded(path);
  if (present === undefined) return withInput(`cat > ${file}`, lines.join('\n'));

  const settings = lines.flatMap((line) => {
    const key = /^\s*([\w.]+)\s*=/.exec(line)?.[1];
    const pattern = key && `^[#[:space:]]*${key.replaceAll('.', '\\.')}[[:space:]]*=.*`;
    const isThere =
      pattern && new RegExp(pattern.replace('#[:space:]', '# \\t').replace('[[:space:]]', '\\s'), 'm').test(present);
    return isThere ? `-e ${quoteSingle(`s|${pattern}|${line.trim().replace(/[|&\\]/g, '\\$&')}|`)}` : [];
  });
  // The other lines of such an excerpt only show where the settings are.
  if (settings.length > 0) return `sed -i ${settings.join(' ')} ${file}`;
  const known = new Set(present.split('\n').map((line) => line.trim()));
  return withInput(
    `cat >> ${file}`,
    lines.filter((line) => !known.has(line.trim()) || /^\s*[<}]/.test(line)).join('\n'),
  );
}

/** Keeps what the author's shells remember between commands. */
export class ScriptWriter {
  /** By machine. */
  readonly #preludes = new Map<string, string[]>();
  /** The account that `su` has changed to, by machine. */
  readonly #accounts = new Map<string, string | undefined>();
  #password = PASSWORD;

  /** Null if nothing is to be played. */
  stepFor(entry: Command, machine: string, world: World): Step | null {
    const command = entry.command.replace(/^sudo (?!-)/, '');
    const prelude = this.#preludes.get(machine) ?? [];
    if (/^(exit|logout|su|sudo)\b/.test(entry.command) && CHANGES_SHELL.test(entry.command))
      this.#accounts.set(machine, accountOpenedBy(entry.command));
    if (CHANGES_SHELL.test(entry.command) || WATCHES.test(command)) return null;
    if (SETS_UP_SHELL.test(command)) {
      this.#preludes.set(machine, [
        ...prelude.filter((line) => !/^cd( [/~]|$)/.test(command) || !line.startsWith('cd')),
        command,
      ]);
      return null;
    }

    const computer = entryOf(world.machines, machine);
    const read = (path: string) => computer && readFileIfThere(computer, normalizePath(path, '/root'));
    const { user = this.#accounts.get(machine) ?? 'root', file } = entry;
    const isOwnAccount = command === entry.command && read('/etc/passwd')?.includes(`\n${user}:`);
    const text = file ? savingCommand(file.path, file.lines, read(file.path)) : this.#unattended(command, entry);
    return { machine, user: isOwnAccount ? user : 'root', command: [...prelude, text].join('; ') };
  }

  /** Answers what a command would ask. */
  #unattended(command: string, { input, answers }: Command): string {
    const given = /echo ['"]?([^\s'"]+)['"]? *\| *(?:sudo )?passwd|hacluster:([^\s'"]+)['"]? *\|/.exec(command);
    if (given && command.includes('hacluster')) this.#password = given[1] ?? given[2] ?? PASSWORD;
    if (input.length + answers.length > 0) return withInput(command, `${[...input, ...answers].join('\n')}\n`);
    if (/^passwd \w+$/.test(command)) return `echo ${PASSWORD} | ${command.replace(' ', ' --stdin ')}`;
    if (/^(dnf|yum)(?!.*( -\w*y|--assumeyes)) .*\b(install|remove|update|upgrade)\b/.test(command))
      return command.replace(' ', ' -y ');
    if (/^pcs host auth(?!.* -p )/s.test(command))
      return command.replace(/ -u \S+/, '').replace('auth', `auth -u hacluster -p ${quoteIfNeeded(this.#password)}`);
    if (/^ssh-keygen(?!.* -N)/.test(command))
      return `${command} -N ''${command.includes(' -f') ? '' : ' -f ~/.ssh/id_rsa'}`;
    if (/^ssh-copy-id /.test(command))
      return withInput(command.replace(' ', ' -o StrictHostKeyChecking=no '), PASSWORD);
    return command;
  }
}
