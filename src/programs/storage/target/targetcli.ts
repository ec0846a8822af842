import { FileError, normalizePath, readFileIfThere } from '../../../machine/files';
import { loadModule } from '../../../machine/modules';
import { LioError, lioOf, openLio } from '../../../servers/lio/state';
import { quoteIfNeeded } from '../../../shell/bash/quote';
import { boundProcess } from '../../../shell/bound';
import type { Process, Program } from '../../../shell/process';
import { ownSyntax } from '../../kit/own-syntax';
import { Prompter } from '../../kit/prompter';
import { choose } from './chooser';
import { complete } from './completion';
import { Console } from './console';
import { parseLine, runLine } from './line';
import { listing } from './listing';
import { type Context, follow, pathOf, type Trail } from './node';
import { keep, loadPreferences, ownFile, type Preferences, preference, prefers, savePreferences } from './preferences';
import { rootNode, VERSION } from './root';

const USAGE = `Usage: /usr/bin/targetcli [--version|--help|CMD|--disable-daemon]
Shares this machine's disks over iSCSI. Without CMD, it opens a prompt of its own.
  CMD\t\t\tOne line as you would type it at that prompt, such as ls
  --disable-daemon\tShort for: set global auto_use_daemon=false
  --version\t\tShow the version
  --help\t\tShow the help
`;
const GREETING = `targetcli shell version ${VERSION}\nFor help on commands, type 'help'.\n`;
const STARTUP_MS = 250;
const HISTORY_LINES = 500;

class Shell {
  readonly out: Console;

  constructor(
    readonly process: Process,
    readonly preferences: Preferences,
  ) {
    this.out = new Console(process, preferences);
  }

  /** The target as it is now, to look at. */
  get context(): Context {
    const { world, machine, cwd, credentials } = this.process;
    const absolute = (path: string) => normalizePath(path.replace(/^~(?=\/)/, credentials.home), cwd);
    return { world, machine, lio: lioOf(machine), preferences: this.preferences, out: this.out, absolute };
  }

  /** The current object, or what is left above it. */
  get here(): Trail {
    return follow([rootNode(this.context)], this.preferences.visited[this.preferences.at] ?? '/').trail;
  }

  get prompt(): string {
    const path = pathOf(this.here);
    const limit = Number(preference(this.preferences, 'prompt_length'));
    const half = Math.max(1, Math.floor((limit - 3) / 2));
    return `${limit > 0 && path.length > limit ? `${path.slice(0, half)}...${path.slice(-half)}` : path}> `;
  }

  /** Runs a line at a path, and gives what is wrong with it. What was done and said before a mistake stands. */
  async run(text: string, at = '/'): Promise<string | undefined> {
    const outside = this.context;
    let complaint: string | undefined;
    try {
      this.process.transact((world, machine) => {
        loadModule(world, machine, 'iscsi_target_mod');
        const context = { ...outside, world, machine, lio: openLio(machine) };
        try {
          runLine(context, follow([rootNode(context)], at).trail, parseLine(text));
        } catch (error) {
          if (!(error instanceof LioError)) throw error;
          complaint = error.message;
        }
      });
    } catch (error) {
      // A full disk undoes the whole transaction.
      if (!(error instanceof FileError)) throw error;
      this.out.forget();
      complaint = `[Errno 28] ${error.text}`;
    }
    savePreferences(this.process, this.preferences);
    await this.out.flush();
    return complaint;
  }

  /** Like `run`, for a line of the interactive shell. Whoever records the user's work learns of it. */
  async runTyped(text: string, at = '/'): Promise<string | undefined> {
    const { path = '.', name, words } = parseLine(text);
    const place = normalizePath(path, at);
    const command = ['targetcli', ...(place === '/' ? [] : [place]), name ?? 'cd', ...words].map(quoteIfNeeded);
    const ended = boundProcess(this.process).running.table.onSubcommand?.(this.process, command.join(' '));
    const complaint = await this.run(text, at);
    ended?.(complaint ? 1 : 0);
    return complaint;
  }

  async #chosenPath(): Promise<string> {
    const rows = listing(this.context, rootNode(this.context), 0);
    const current = pathOf(this.here);
    const chosen = await choose(
      this.process,
      rows.map(({ line }) => line),
      Math.max(
        0,
        rows.findIndex(({ path }) => path === current),
      ),
    );
    return rows[chosen]?.path ?? current;
  }

  async converse(): Promise<void> {
    const { process, out } = this;
    const history =
      readFileIfThere(process.machine, ownFile(process, 'history.txt'))?.split('\n').filter(Boolean) ?? [];
    out.display(GREETING);
    const prompter = new Prompter(process, history);
    // A paste brings several lines at once.
    const lines: string[] = [];
    for (;;) {
      await out.flush();
      if (lines.length === 0) {
        const answer = await prompter.ask(this.prompt, (before, typed) =>
          complete(this.context, this.here, before.join(' '), typed).toSorted(),
        );
        if (answer.kind === 'interrupt') continue;
        if (answer.kind === 'end') out.raw('exit\n');
        lines.push(...(answer.kind === 'line' ? answer.text : 'exit').split('\n'));
      }
      const text = lines.shift()?.trim() ?? '';
      const complaint = await this.runTyped(
        text === 'cd' && process.stdin.isTerminal ? await this.#chosenPath() : text,
        pathOf(this.here),
      );
      if (complaint) out.error(complaint);
      else if (parseLine(text).name === 'exit') break;
    }
    keep(process, 'history.txt', `${history.slice(-HISTORY_LINES).join('\n')}\n`);
  }
}

export const targetcli: Program = ownSyntax(
  {
    works: '--disable-daemon --help --version',
  },
  async (process, words) => {
    const end = async (status: number, text: string) => {
      await process.stderr.write(text);
      return status;
    };
    await process.sleep(STARTUP_MS);
    const shell = new Shell(process, await loadPreferences(process));
    if (process.credentials.uid !== 0)
      return end(1, "opening lockfile failed: [Errno 13] Permission denied: '/var/run/targetcli.lock'\n");
    const [first] = words;
    if (/^(help|--help|-h)$/.test(first ?? '')) return end(255, USAGE);
    if (/^(version|--version|-v)$/.test(first ?? '')) return end(0, `/usr/bin/targetcli version ${VERSION}\n`);
    let line = first === '--disable-daemon' ? 'set global auto_use_daemon=false' : words.join(' ');
    if (first === undefined) {
      await shell.converse();
      if (!prefers(shell.preferences, 'auto_save_on_exit')) return 0;
      shell.out.info('Global pref auto_save_on_exit=true');
      line = 'saveconfig';
    }
    const complaint = await (first === undefined ? shell.runTyped(line) : shell.run(line));
    return complaint ? end(1, `${complaint}\n`) : 0;
  },
);
