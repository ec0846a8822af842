/** A script's step runs in a new shell without a terminal, so what an author types is adapted. */

import { entryOf } from '../../kernel/records';
import { normalizePath, readFileIfThere } from '../../machine/files';
import { nativeCommand } from '../../machine/packages/native-command';
import { quoteIfNeeded, quoteSingle } from '../../shell/bash/quote';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { courseForm } from '../course-form';
import type { WriteMode } from '../explicit/model';
import { type Step, withInput } from '../script-text';
import { homeOf } from './accounts';
import type { Command, Edit } from './command';
import { DatabaseLogins } from './database-logins';
import { savingOf } from './saving';

const PASSWORD = 'centos';
/** These only open or leave a shell, which a script expresses with its prompts. */
const CHANGES_SHELL = /^(exit|logout|clear|history|ssh (-\S+ )*[\w@.-]+|(sudo )?su( -l?)?( \w+)?|sudo -[is])$/;
/** The account, other than root's, in which a command opens a shell. */
export const accountOpenedBy = (command: string): string | undefined =>
  /^(?:sudo )?su(?: -l?)? (?!root$)(\w+)$/.exec(command)?.[1];
/** These show something until they are interrupted. */
export const WATCHES =
  /^(watch |top$|man |while (true|:|sleep)|less |tail .*-f|journalctl .*-\w*f\b|ping (?!.*-c)|crm_mon(?!.*(-\w*1|--one-shot)))/;
const ASKS_FOR_PASSWORD = /(?<=^|; |&& )(?:sudo )?passwd (\w+)(?=$| ?;| &&)/;
const ASKS_FOR_CONSENT = /^pcs (stonith (sbd device setup|confirm)|quorum unblock)(?!.*--(force|yes))[^;&|]*$/;
const UNCONFIRMED_TRANSACTION =
  /\b(dnf|yum|apt-get|apt)(?![^;&|]*\s(-\w*y|--assumeyes|--yes))(?= [^;&|]*(install|remove|purge|update|upgrade|module (enable|reset))\b)/g;
/** These are put before the commands that follow them. */
export const SETS_UP_SHELL = /^(cd( [^;&|]*)?|(export )?\w+=("[^"]*"|'[^']*'|[^\s;&|]*))$/;

/** Adds a command to those that set up a shell. An absolute `cd` makes the earlier ones needless. */
const extended = (prelude: readonly string[], command: string) => [
  ...prelude.filter((line) => !/^cd( [/~]|$)/.test(command) || !line.startsWith('cd')),
  command,
];

/** A user's prelude for root, who starts in another home. */
const preludeForRoot = (prelude: readonly string[], home: string) =>
  prelude.map((line) => line.replace(/^cd( ~)?(?=\/|$)/, `cd ${home}`)).reduce(extended, [`cd ${home}`]);

/** Keeps what the author's shells remember between commands. */
export class ScriptWriter {
  /** What a reader, whose terminal is root's, types in place of the commands in other accounts' shells. */
  readonly ofUsers = new Map<Command, string>();
  /** The lines of an edit that no step writes. */
  readonly unwritten = new Map<Command, readonly string[]>();
  /** By `account@machine`. */
  #preludes = new Map<string, readonly string[]>();
  /** The account that `su` has changed to, by machine. */
  #accounts = new Map<string, string | undefined>();
  #logins = new DatabaseLogins();
  #password: string;

  /** `password` is hacluster's, until a command sets another. `writeMode` is asked about an edit that has none. */
  constructor(
    password = PASSWORD,
    readonly writeMode?: (edit: Edit, present: string | undefined) => WriteMode,
  ) {
    this.#password = password;
  }

  /** A writer that goes on in the same shells, and leaves this one as it is. */
  fork(): ScriptWriter {
    const copy = new ScriptWriter(this.#password, this.writeMode);
    copy.#preludes = new Map(this.#preludes);
    copy.#accounts = new Map(this.#accounts);
    copy.#logins = this.#logins.fork();
    return copy;
  }

  /** Null if nothing is to be played. */
  stepFor(entry: Command, machine: string, world: World): Step | null {
    const command = entry.command.replace(/^sudo (?!-)/, '').replace(/^([^'"\n]*?)\s+#.*$/, '$1');
    const computer = entryOf(world.machines, machine);
    const read = (path: string) => computer && readFileIfThere(computer, normalizePath(path, '/root'));
    const { user = this.#accounts.get(machine) ?? 'root', file } = entry;
    const home = homeOf(user, machine, world);
    // Root stands in for an account that only the author's machine has.
    const account = home === undefined ? 'root' : user;
    const prelude = this.#preludeOf(account, machine);
    if (/^(exit|logout|su|sudo)\b/.test(entry.command) && CHANGES_SHELL.test(entry.command))
      this.#changeShell(entry.command, machine, prelude);
    if (CHANGES_SHELL.test(entry.command) || WATCHES.test(command) || entry.opensEditor) return null;
    if (SETS_UP_SHELL.test(command)) {
      this.#preludes.set(`${account}@${machine}`, extended(prelude, command));
      // Each of the user's later commands repeats it, and it must not change root's terminal.
      if (account !== 'root') this.ofUsers.set(entry, `# ${command}`);
      return null;
    }

    const present = file && read(file.path);
    const saving = file && savingOf({ ...file, write: file.write ?? this.writeMode?.(file, present) }, present);
    if (saving?.unwritten.length) this.unwritten.set(entry, saving.unwritten);
    if (saving && !saving.command) return null;

    const text = saving?.command ?? this.#logins.answered(this.#unattended(command, entry, computer));
    const stepAs = (user: string, lines: readonly string[]) => ({
      machine,
      user,
      command: [...lines, text].join('; '),
    });
    if (account === 'root') return stepAs('root', prelude);

    const isSudo = /^sudo (?!-)/.test(entry.command);
    if (isSudo && prelude.length + this.#preludeOf('root', machine).length === 0) return stepAs('root', []);
    const step = isSudo ? stepAs('root', preludeForRoot(prelude, home ?? '/')) : stepAs(account, prelude);
    this.ofUsers.set(entry, `su - ${step.user} -c ${quoteSingle(step.command)}`);
    return step;
  }

  #preludeOf(account: string, machine: string): readonly string[] {
    return this.#preludes.get(`${account}@${machine}`) ?? [];
  }

  /** `su -` starts afresh, while plain `su` keeps the caller's directory and exported variables. */
  #changeShell(command: string, machine: string, callers: readonly string[]): void {
    const account = accountOpenedBy(command);
    this.#accounts.set(machine, account);
    const inherited = command.includes(' -') ? [] : callers.filter((line) => /^(cd|export)\b/.test(line));
    if (account) this.#preludes.set(`${account}@${machine}`, inherited);
  }

  /** Answers what a command would ask. */
  #unattended(command: string, { input }: Command, machine?: Machine): string {
    const given = /echo ['"]?([^\s'"]+)['"]? *\| *(?:sudo )?passwd|hacluster:([^\s'"]+)['"]? *\|/.exec(command);
    if (given && command.includes('hacluster')) this.#password = given[1] ?? given[2] ?? PASSWORD;
    if (input.length > 0) return withInput(command, `${input.join('\n')}\n`);
    if (ASKS_FOR_PASSWORD.test(command))
      return command.replace(ASKS_FOR_PASSWORD, (_, user) =>
        nativeCommand(
          machine,
          `echo ${quoteIfNeeded(user === 'hacluster' ? this.#password : PASSWORD)} | passwd --stdin ${user}`,
        ),
      );
    if (courseForm(command).startsWith('dnf ') || command.startsWith('yum '))
      return command.replace(UNCONFIRMED_TRANSACTION, '$& -y');
    if (/^pcs host auth(?!.*\s-p)/s.test(command))
      return command
        .replace(/(?<=\s)-u \S+/, '')
        .trimEnd()
        .replace(/\s*\\$/, '')
        .replace('auth', () => `auth -u hacluster -p ${quoteIfNeeded(this.#password)}`);
    if (ASKS_FOR_CONSENT.test(command)) return `${command} --force`;
    if (/^(lvremove|vgremove|lvreduce) (?!.*-[fy])/.test(command)) return command.replace(' ', ' -y ');
    if (/^ssh-keygen(?!.* -N)/.test(command))
      return `${command} -N ''${command.includes(' -f') ? '' : ' -f ~/.ssh/id_rsa'}`;
    if (/^ssh-copy-id /.test(command))
      return withInput(command.replace(' ', ' -o StrictHostKeyChecking=no '), PASSWORD);
    return command;
  }
}
