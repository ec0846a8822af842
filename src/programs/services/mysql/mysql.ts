import { MysqlError } from '../../../servers/mysql/error';
import { flavourOf, isMariadb } from '../../../servers/mysql/flavour';
import type { Result } from '../../../servers/sql/table';
import { identifier } from '../../../servers/sql/translation';
import type { Process } from '../../../shell/process';
import { cancellable, linesOf, orRefuse, readScript, StatementBuffer } from '../../kit/database';
import { attempt, refuse } from '../../kit/errors';
import { harmless, optionList, type ParsedArgs } from '../../kit/options';
import { Prompter } from '../../kit/prompter';
import { type Client, clientTool, errorLine, versionLine } from './client';
import { boxed, summary, tabbed, vertical } from './results';

const options = optionList(
  '-e, --execute=name  run these statements and end',
  '-D, --database=name  the database to use',
  '-B, --batch  tabs between columns, and no prompt',
  '-t, --table  draw tables also without a terminal',
  '-E, --vertical  a line for each column',
  '-N, --skip-column-names  no headings',
  '-s, --silent  only the rows',
  "-r, --raw  don't escape tabs and newlines",
  '-v, --verbose  show each statement',
  '-f, --force  go on after an error',
  harmless('-A, --no-auto-rehash  no completion of names: always so here'),
);

const COMMANDS = [
  ['clear', 'c', 'Forget the statement typed so far.'],
  ['connect', 'r', 'Connect anew.'],
  ['ego', 'G', 'Send the statement; show a line for each column.'],
  ['exit', 'q', 'Leave.'],
  ['go', 'g', 'Send the statement.'],
  ['help', 'h', 'Show this list.'],
  ['quit', 'q', 'Leave.'],
  ['source', '.', 'Run the statements of a file.'],
  ['status', 's', 'Tell of the server and the connection.'],
  ['system', '!', 'Run a command of the shell.'],
  ['use', 'u', 'Go to another database.'],
] as const;
const RULE = '--------------\n';
const MOST_SOURCES = 16;

/** The `mysql` command once it is connected. */
class Monitor {
  readonly #buffer = new StatementBuffer('mysql');
  readonly #process: Process;
  readonly #isInteractive: boolean;
  #isOver = false;
  #status = 0;
  /** Where the present statement began. */
  #line = 0;
  #sources = 0;

  constructor(
    readonly client: Client,
    readonly given: ParsedArgs<(typeof options)[number]['key']>,
  ) {
    this.#process = client.process;
    this.#isInteractive = this.#isAtTerminal && !given.has('execute');
  }

  get #isAtTerminal(): boolean {
    return this.#process.stdin.isTerminal && this.#process.stdout.isTerminal && !this.given.has('batch');
  }

  async run(): Promise<number> {
    if (this.#isInteractive) await this.#converse();
    else
      await this.#read(
        this.given.has('execute')
          ? linesOf(this.given.values('execute').join(' '))
          : () => this.#process.stdin.readLine(),
      );
    return this.#status;
  }

  async #converse(): Promise<void> {
    const { machine } = this.#process;
    const { flavour, state } = this.client.connection;
    await this.#tell(`Welcome to the ${flavourOf(machine).product} monitor.  Commands end with ; or \\g.
Your ${flavour.product} connection id is ${state.id}
Server version: ${flavour.version} ${flavour.comment}

Type 'help;' or '\\h' for help. Type '\\c' to clear the current input statement.\n\n`);
    const prompter = new Prompter(this.#process);
    await this.#read(async () => {
      const { isEmpty, open } = this.#buffer;
      const first = isMariadb(machine)
        ? `${flavour.product} [${this.client.connection.state.database ?? '(none)'}]`
        : 'mysql';
      const answer = await prompter.ask(`${isEmpty ? first : (/^\/\*|^./.exec(open)?.[0] ?? '-').padStart(5)}> `);
      if (answer.kind === 'line') return answer.text;
      this.#buffer.take();
      return answer.kind === 'interrupt' ? '' : null;
    });
    await this.#tell('Bye\n');
  }

  async #tell(text: string): Promise<void> {
    if (this.#isInteractive && !this.given.has('silent'))
      await this.#process.stdout.write(text.replace(/.+/g, '\x1b[1m$&\x1b[m'));
  }

  async #read(next: () => Promise<string | null>): Promise<void> {
    for (let number = 1; !this.#isOver; number++) {
      let rest = await next();
      if (rest === null) return this.#command('g', '');
      do {
        if (this.#buffer.isEmpty) this.#line = number;
        rest = await this.#step(rest);
      } while (rest !== '' && !this.#isOver);
    }
  }

  /** Does the first thing that a line says, and gives what is left of it. */
  async #step(line: string): Promise<string> {
    const [, word = '', argument = '', after = ''] = /^\s*(\w+)(?:\s([^;]*))?(?:;(.*))?$/s.exec(line) ?? [];
    const named = this.#buffer.isEmpty && COMMANDS.find(([name]) => name === word.toLowerCase());
    if (named) {
      await this.#command(named[1], argument.trim());
      return after;
    }
    const rest = this.#buffer.feed(line).replace(/^;/, '\\g');
    const letter = rest.charAt(1);
    if (letter !== '') await this.#command(letter, rest.slice(2).trim().replace(/;$/, ''));
    return '.!u'.includes(letter) ? '' : rest.slice(2);
  }

  async #command(letter: string, argument: string): Promise<void> {
    const sql = 'gGc'.includes(letter) ? this.#buffer.take() : '';
    const status = await attempt(this.#process, async () => {
      try {
        await this.#obey(letter, sql || argument, sql !== '');
      } catch (error) {
        if (!(error instanceof MysqlError)) throw error;
        if (this.#isInteractive) refuse(errorLine(error));
        const echo = sql && flavourOf(this.#process.machine).echoesFailedStatement ? `${RULE}${sql}\n${RULE}\n` : '';
        refuse(echo + errorLine(error, ` at line ${this.#line}`));
      }
    });
    if (status !== 0 && !this.#isInteractive && !this.given.has('force')) [this.#status, this.#isOver] = [status, true];
  }

  async #obey(letter: string, text: string, isStatement: boolean): Promise<unknown> {
    switch (letter) {
      case 'g':
      case 'G':
        return isStatement && this.#send(text, letter === 'G');
      case 'c':
        return;
      case 'q':
        this.#isOver = true;
        return;
      case 'u':
        await this.#query(
          `USE ${text.startsWith('`') ? text : identifier(text || refuse('ERROR: USE must be followed by a database name'))}`,
        );
        return this.#tell('Database changed\n');
      case 'r':
        return this.#reconnect();
      case 's':
        return this.#showStatus();
      case '.':
        return this.#source(text);
      case '!':
        return this.#process.run(['sh', '-c', text]);
      case 'h':
      case '?':
        return this.#process.stdout.write(
          COMMANDS.map(([name, short, help]) => `${name.padEnd(10)}(\\${short}) ${help}\n`).join(''),
        );
      default:
        return refuse(`ERROR: Unknown command '\\${letter}'.`);
    }
  }

  async #source(path: string): Promise<void> {
    const complaint = (errno: number) => `ERROR: Failed to open file '${path}', error: ${errno}`;
    const script = orRefuse(
      () => readScript(this.#process, path),
      (reason) => complaint(reason.startsWith('Permission') ? 13 : 2),
    );
    if (this.#sources >= MOST_SOURCES) refuse(complaint(24));
    this.#sources++;
    await this.#read(linesOf(script));
    this.#sources--;
  }

  async #reconnect(): Promise<void> {
    const { database } = this.client.connection.state;
    await this.client.connect(database ?? undefined);
    await this.#tell(
      `Connection id:    ${this.client.connection.state.id}\nCurrent database: ${database ?? '*** NONE ***'}\n\n`,
    );
  }

  /** At the prompt the client reconnects if the connection was lost, as after a failover. */
  async #query(sql: string): Promise<Result> {
    try {
      return await this.client.query(sql);
    } catch (error) {
      if (!(error instanceof MysqlError) || error.code !== 2006 || !this.#isInteractive) throw error;
      await this.#process.stderr.write(`${errorLine(error)}\nNo connection. Trying to reconnect...\n`);
      await this.#reconnect();
      return this.client.query(sql);
    }
  }

  async #send(sql: string, isVertical: boolean): Promise<void> {
    const { given } = this;
    const { stdout, world, machine } = this.#process;
    if (given.has('verbose')) await stdout.write(`${RULE}${sql}\n${RULE}\n`);
    const ask = () => this.#query(sql);
    const result = await (this.#isInteractive
      ? cancellable(this.#process, 'ERROR 1317 (70100): Query execution was interrupted', ask)
      : ask());
    const isBoxed = given.has('table') || (this.#isAtTerminal && !given.has('silent'));
    const headings =
      !given.has('skip-column-names') && (isBoxed || given.count('silent') < (this.#isAtTerminal ? 2 : 1));
    const print = isVertical || given.has('vertical') ? vertical : isBoxed ? boxed : tabbed;
    if (result.rows.length > 0) await stdout.write(print(result, headings, given.has('raw')));
    await this.#tell(
      `${summary(result, ((this.#process.world.now - world.now) / 1000).toFixed(isMariadb(machine) ? 3 : 2))}\n`,
    );
  }

  async #showStatus(): Promise<void> {
    const { uptime, counts } = await this.client.statistics();
    const { state, flavour } = this.client.connection;
    await this.#process.stdout.write(`${RULE}${versionLine(this.#process, '15.1')}
Connection id:\t\t${state.id}
Current database:\t${state.database ?? ''}
Current user:\t\t${state.client.User}@${state.client.Host}
SSL:\t\t\tNot in use
Server version:\t\t${flavour.version} ${flavour.comment}
Protocol version:\t10
Connection:\t\t${this.client.way}
Uptime:\t\t\t${uptime} sec

${counts}\n${RULE}\n`);
  }
}

export const mysql = clientTool(
  { group: 'mysql', version: '15.1', operands: '[database]', options },
  async (client, given, usage) => {
    if (given.operands.length > 1) refuse(usage.trimEnd());
    await client.connect(given.operands[0] ?? given.value('database'));
    return new Monitor(client, given).run();
  },
);
