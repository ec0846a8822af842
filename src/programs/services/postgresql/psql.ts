import { notSimulated } from '../../../kernel/support';
import { profileOf } from '../../../machine/distribution/profile';
import { fail, PostgresError } from '../../../servers/postgresql/error';
import { done, type Result } from '../../../servers/sql/table';
import { quoted } from '../../../servers/sql/tokens';
import type { Process } from '../../../shell/process';
import { cancellable, linesOf, orRefuse, readScript, StatementBuffer, writeDump } from '../../kit/database';
import { attempt, refuse } from '../../kit/errors';
import { harmless, optionList, type ParsedArgs } from '../../kit/options';
import { Prompter } from '../../kit/prompter';
import { Client, CONNECTING, identifier, loginOf, newPassword, postgresTool } from './client';
import { type Copy, exportRows, importRows, parseCopy } from './copy';
import { DESCRIPTIONS } from './describe';
import { type Format, printed, tagOf } from './results';

const options = [
  ...optionList(
    '-c, --command=COMMAND  run this and end',
    '-f, --file=FILENAME  run this file and end',
    '-d, --dbname=DBNAME  the database, a URI, or key=value pairs',
    '-l, --list  list the databases and end',
    '-v, --set=NAME=VALUE  ON_ERROR_STOP=1 ends a script at its first error',
    harmless('-X, --no-psqlrc  read no ~/.psqlrc: always so here'),
    '-q, --quiet  only the rows',
    "-A, --no-align  don't fill up the columns",
    '-F, --field-separator=STRING  what stands between them then',
    '--csv  commas between them',
    '-t, --tuples-only  no headings and no count',
    '-x, --expanded  a line for each column',
  ),
  ...CONNECTING,
];

const HELP = `  \\l, \\du, \\dt [PATTERN]  list databases, roles, tables
  \\d [NAME]               the columns and keys of a table
  \\c [DBNAME [USER]]      connect anew
  \\conninfo               tell of the connection
  \\password [USER]        set a password
  \\copy TABLE TO FILE     export rows; FROM imports them
  \\i FILE                 run a file
  \\g, \\r                  send, or forget, what is typed so far
  \\a, \\t, \\x              switch alignment, headings, a line for each column
  \\echo TEXT, \\! COMMAND  print a text, run a command of the shell
  \\q                      leave
`;
const UNSIMULATED_COMMANDS =
  /^(d[a-zA-Z]{0,3}\+?|l\+|[efhopswzCHT]|cd|ir|gx|gset|gexec|p?set|unset|timing|watch|encoding|prompt|if|elif|else|endif)$/;
const MOST_FILES = 16;

type Lines = () => Promise<string | null>;

/** psql once it is connected. */
class Psql {
  readonly #buffer = new StatementBuffer('postgres');
  readonly #format: Format;
  #lines: Lines = () => this.process.stdin.readLine();
  #last = '';
  #files = 0;
  #isInteractive = false;
  /** The exit status, once there is one. */
  #end: number | undefined;

  constructor(
    readonly process: Process,
    readonly given: ParsedArgs<(typeof options)[number]['key']>,
    private client: Client,
  ) {
    this.#format = {
      isAligned: !given.has('no-align'),
      isExpanded: given.has('expanded'),
      isBare: given.has('tuples-only'),
      isCsv: given.has('csv'),
      separator: given.value('field-separator') ?? '|',
    };
  }

  async run(): Promise<number> {
    const { stdin, stdout } = this.process;
    const orders = this.given.given.filter(({ key }) => key === 'command' || key === 'file' || key === 'list');
    let status = 0;
    for (const { key, value } of orders)
      if (this.#end === undefined)
        status = await this.#try(
          '',
          () => (key === 'file' ? this.#include(value ?? '') : this.#order(value ?? '\\l')),
          1,
        );
    if (orders.length === 0) await (stdin.isTerminal && stdout.isTerminal ? this.#converse() : this.#read(this.#lines));
    return this.#end ?? status;
  }

  /** The statements of one `-c` are one transaction. Before version 15 only the last one's result is shown. */
  async #order(text: string): Promise<unknown> {
    if (text.startsWith('\\')) return this.#command(text);
    const statements: string[] = [];
    for (let rest = text; rest !== ''; rest = rest.slice(1)) {
      rest = this.#buffer.feed(rest);
      if (!this.#buffer.isEmpty) statements.push(this.#buffer.take() + rest.charAt(0));
    }
    const isImplicit =
      statements.length > 1 &&
      !this.client.connection.state.transaction &&
      !statements.some((sql) => /^(begin|start)\b/i.test(sql));
    const end = (sql: string) => isImplicit && this.client.connection.state.transaction && this.client.query(sql);
    if (isImplicit) await this.client.query('BEGIN');
    const results: Result[] = [];
    try {
      for (const sql of statements) results.push(await this.#query(sql));
    } catch (error) {
      if (error instanceof PostgresError) await end('ROLLBACK');
      throw error;
    }
    await end('COMMIT');
    for (const result of results.slice(profileOf(this.process.machine).postgresql.major < 15 ? -1 : 0))
      await this.#show(result);
    return undefined;
  }

  async #converse(): Promise<void> {
    this.#isInteractive = true;
    await this.#tell(`psql (${profileOf(this.process.machine).postgresql.version})\nType "help" for help.\n\n`);
    const prompter = new Prompter(this.process);
    await this.#read(async () => {
      const { state, isSuperuser } = this.client.connection;
      const { isEmpty, open, depth } = this.#buffer;
      const mark = isEmpty ? '=' : open.charAt(0).replace('/', '*') || (depth > 0 ? '(' : '-');
      const answer = await prompter.ask(`${state.database}${mark}${state.transaction}${isSuperuser ? '#' : '>'} `);
      if (answer.kind === 'line')
        return isEmpty ? answer.text.replace(/^(exit|quit)\s*;?$/, '\\q').replace(/^help\s*;?$/, '\\?') : answer.text;
      this.#buffer.take();
      if (answer.kind === 'interrupt') return '';
      await this.#tell('\\q\n');
      return null;
    });
  }

  async #include(path: string): Promise<void> {
    if (this.#files >= MOST_FILES) refuse(`${path}: Too many open files`);
    const lines =
      path === '-'
        ? this.#lines
        : linesOf(
            orRefuse(
              () => readScript(this.process, path),
              (reason) => `${this.#isInteractive ? '' : 'psql: error: '}${path}: ${reason}`,
            ),
          );
    this.#files++;
    await this.#read(lines, path);
    this.#files--;
  }

  async #read(next: Lines, file?: string): Promise<void> {
    const outer = this.#lines;
    let number = 0;
    this.#lines = () => {
      number++;
      return next();
    };
    const step = (work: () => Promise<unknown>) => this.#try(file ? `psql:${file}:${number}: ` : '', work);
    for (let rest: string | null = ''; this.#end === undefined;) {
      rest ||= await this.#lines();
      if (rest === null) break;
      const tail: string = this.#buffer.feed(rest);
      rest = tail.startsWith(';') ? tail.slice(1) : '';
      if (tail !== '')
        await step(() => (tail.startsWith(';') ? this.#send(`${this.#buffer.take()};`) : this.#command(tail)));
    }
    if (this.#end === undefined && !this.#buffer.isEmpty) await step(() => this.#send(this.#buffer.take()));
    this.#lines = outer;
  }

  /** `stopping`: the exit status under ON_ERROR_STOP. */
  async #try(where: string, work: () => Promise<unknown>, stopping = 3): Promise<number> {
    const status = await attempt(this.process, async () => {
      try {
        await work();
      } catch (error) {
        if (!(error instanceof PostgresError)) throw error;
        if (error.kind !== 'statement' && !this.#isInteractive) this.#end = 2;
        refuse(where + error.message + (error.kind === 'lost' ? await this.#reset() : ''));
      }
    });
    if (status !== 0 && !this.#isInteractive && this.given.values('set').some((each) => /=(1|on|true)$/.test(each)))
      this.#end ??= stopping;
    return status;
  }

  async #reset(): Promise<string> {
    if (!this.#isInteractive) return '\nconnection to server was lost';
    const attempting = '\nThe connection to the server was lost. Attempting reset:';
    try {
      this.client = await Client.open(this.process, this.given, this.client.connection.login);
      return `${attempting} Succeeded.`;
    } catch (error) {
      if (!(error instanceof PostgresError)) throw error;
      return `${attempting} Failed.`;
    }
  }

  async #tell(text: string): Promise<void> {
    if (!this.given.has('quiet')) await this.process.stdout.write(text);
  }

  async #send(sql: string): Promise<void> {
    this.#last = sql;
    const ask = () => this.#query(sql);
    await this.#show(
      await (this.#isInteractive
        ? cancellable(this.process, 'ERROR:  canceling statement due to user request', ask)
        : ask()),
    );
  }

  async #show(result: Result): Promise<void> {
    if (result.columns.length > 0) await this.process.stdout.write(printed(result, this.#format));
    await this.#tell(tagOf(result));
  }

  async #query(sql: string): Promise<Result> {
    const copy = parseCopy(sql);
    if (copy?.file !== undefined) fail(notSimulated('COPY with a file on the server', '\\copy'));
    return copy ? this.#copy(copy) : this.client.query(sql);
  }

  async #copy(copy: Copy): Promise<Result> {
    const { file } = copy;
    const complaint = (reason: string) => `${file}: ${reason}`;
    if (copy.isImport) {
      const text = file === undefined ? undefined : orRefuse(() => readScript(this.process, file), complaint);
      return done('COPY', text === '' ? 0 : await importRows(this.client, copy, text ? linesOf(text) : this.#lines));
    }
    const { text, count } = await exportRows(this.client, copy);
    await writeDump(this.process, text, file, complaint);
    return file === undefined ? done() : done('COPY', count);
  }

  async #command(line: string): Promise<unknown> {
    const { process } = this;
    const [, name = '', rest = ''] = /^\\(!|[^\s;]*)\s*(.*?)[;\s]*$/s.exec(line) ?? [];
    const words = rest.match(/"[^"]*"|\S+/g) ?? [];
    const [first, second] = words.map((word) => word.replace(/^(["'])(.*)\1$/, '$2'));
    const { login } = this.client.connection;
    const describe = DESCRIPTIONS.get(name);
    if (describe) {
      const reports = [await this.client.inspect((session) => describe(session, words[0]))].flat();
      return process.stdout.write(reports.map((report) => printed(report, this.#format)).join(''));
    }
    const toggle = (key: 'isAligned' | 'isBare' | 'isExpanded') => {
      this.#format[key] = first ? first === 'on' : !this.#format[key];
      return this.#format[key] ? 'on' : 'off';
    };
    switch (name) {
      case 'q':
      case 'quit':
        this.#end = 0;
        return;
      case 'c':
      case 'connect':
        return this.#connect(first && first !== '-' ? first : login.database, second ?? login.user);
      case 'conninfo':
        return process.stdout.write(
          `You are connected to database "${login.database}" as user "${login.user}" ${login.host.startsWith('/') ? 'via socket in' : 'on host'} "${login.host}" at port "${login.port}".\n`,
        );
      case 'password': {
        const role = first ?? login.user;
        return this.client.query(
          `ALTER ROLE ${identifier(role)} PASSWORD ${quoted(await newPassword(process, `Enter new password for user "${role}": `))}`,
        );
      }
      case 'copy':
      case 'COPY':
        return this.#show(await this.#copy(parseCopy(`copy ${rest}`) ?? refuse('\\copy: parse error at end of line')));
      case 'i':
        return this.#include(first ?? refuse('\\i: missing required argument'));
      case 'g':
        return this.#send(this.#buffer.take() || this.#last);
      case 'r':
        this.#buffer.take();
        return this.#tell('Query buffer reset (cleared).\n');
      case 'a':
        return this.#tell(`Output format is ${toggle('isAligned') === 'on' ? '' : 'un'}aligned.\n`);
      case 't':
        return this.#tell(`Tuples only is ${toggle('isBare')}.\n`);
      case 'x':
        return this.#tell(`Expanded display is ${toggle('isExpanded')}.\n`);
      case 'echo':
        return process.stdout.write(`${rest.replaceAll("'", '')}\n`);
      case '!':
        return process.run(['sh', '-c', rest]);
      case '?':
        return process.stdout.write(HELP);
      default:
        if (UNSIMULATED_COMMANDS.test(name)) refuse(notSimulated(`\\${name}`));
        return refuse(`invalid command \\${name}${this.#isInteractive ? '\nTry \\? for help.' : ''}`);
    }
  }

  async #connect(database: string, user: string): Promise<void> {
    const { login } = this.client.connection;
    const password = user === login.user ? login.password : this.process.env.PGPASSWORD;
    try {
      this.client = await Client.open(this.process, this.given, { ...login, database, user, password });
    } catch (error) {
      if (error instanceof PostgresError && this.#isInteractive) refuse(`${error.message}\nPrevious connection kept`);
      throw error;
    }
    await this.#tell(`You are now connected to database "${database}" as user "${user}".\n`);
  }
}

export const psql = postgresTool('[DBNAME [USERNAME]]', options, async (process, given) => {
  const variable = given.values('set').find((each) => !each.startsWith('ON_ERROR_STOP='));
  if (variable) refuse(`psql: error: could not set variable "${variable.split('=')[0]}"`);
  const [database = given.has('list') ? 'postgres' : undefined, role] = [
    ...given.values('dbname').slice(-1),
    ...given.operands,
  ];
  return new Psql(process, given, await Client.open(process, given, loginOf(process, given, database, role))).run();
});
