import { sqlValue } from '../../../servers/mysql/client';
import { MysqlError } from '../../../servers/mysql/error';
import { identifier } from '../../../servers/sql/translation';
import { refuse } from '../../kit/errors';
import { optionList } from '../../kit/options';
import { programName } from '../../kit/program';
import { askSecret } from '../../system/accounts/passwords';
import { type Client, clientTool, versionLine } from './client';
import { boxed } from './results';

const options = optionList(
  '-f, --force  drop a database without asking',
  '-s, --silent  say nothing of whether the server is there',
);

interface Order {
  readonly client: Client;
  readonly words: string[];
  has(option: 'force' | 'silent'): boolean;
  complain(text: string): never;
}

const sending =
  (sql: string) =>
  async ({ client }: Order) => {
    const result = await client.query(sql);
    return result.rows.length > 0 ? boxed(result) : '';
  };

export function passwordStatement({ connection }: Client, password: string): string {
  return `SET PASSWORD = ${connection.flavour.product === 'MySQL' ? sqlValue(password) : `PASSWORD(${sqlValue(password)})`}`;
}

const COMMANDS: Readonly<Record<string, (order: Order) => Promise<string>>> = {
  create: (order) =>
    sending(`CREATE DATABASE ${identifier(order.words.shift() ?? order.complain('Too few arguments to create'))}`)(
      order,
    ),
  async drop({ client, words, has, complain }) {
    const name = words.shift() ?? complain('Too few arguments to drop');
    const { stdin, stdout } = client.process;
    if (!has('force')) {
      await stdout.write(
        `Dropping the database is potentially a very bad thing to do.\nAny data stored in the database will be destroyed.\n\nDo you really want to drop the '${name}' database [y/N] `,
      );
      if (!/^y/i.test((await stdin.readLine()) ?? '')) refuse('\nOK, aborting database drop!');
    }
    await client.query(`DROP DATABASE ${identifier(name)}`);
    return `Database "${name}" dropped\n`;
  },
  'extended-status': sending('SHOW STATUS'),
  'flush-privileges': sending('FLUSH PRIVILEGES'),
  async password(order) {
    const { client, words } = order;
    const given = words.shift();
    const password = given ?? (await askSecret(client.process, 'New password: ')) ?? refuse();
    if (given === undefined && password !== (await askSecret(client.process, 'Confirm new password: ')))
      order.complain("Passwords don't match");
    return sending(passwordStatement(client, password))(order);
  },
  ping: async ({ has }) => (has('silent') ? '' : 'mysqld is alive\n'),
  processlist: sending('SHOW PROCESSLIST'),
  reload: sending('FLUSH PRIVILEGES'),
  shutdown: sending('SHUTDOWN'),
  async status({ client }) {
    const { uptime, counts } = await client.statistics();
    return `Uptime: ${uptime}  ${counts}\n`;
  },
  variables: sending('SHOW VARIABLES'),
  async version({ client }) {
    const { uptime, counts } = await client.statistics();
    const { process, connection, way } = client;
    return `${versionLine(process, '9.1')}\nServer version\t\t${connection.flavour.version}\nProtocol version\t10\nConnection\t\t${way}\nUptime:\t\t\t${uptime} sec\n\n${counts}\n`;
  },
};

function advice({ login: { host, port, socket } }: Client, code: number): string {
  if (code === 2002) return `\nCheck that mysqld is running and that the socket: '${socket}' exists!`;
  if (code !== 2003 && code !== 2005) return '';
  return `\nCheck that mysqld is running on ${host} and that the port is ${port}.\nYou can check this by doing 'telnet ${host} ${port}'`;
}

export const mysqladmin = clientTool(
  {
    group: 'mysqladmin',
    version: '9.1',
    operands: `command command....\nCommands: ${Object.keys(COMMANDS).join(', ')}`,
    options,
  },
  async (client, given, usage) => {
    const words = [...given.operands];
    const complain = (text: string, status = 1) => refuse(`${programName(client.process)}: ${text}`, status);
    if (words.length === 0) refuse(usage.trimEnd());
    let word: string | undefined;
    try {
      await client.connect();
      for (word = words.shift(); word !== undefined; word = words.shift()) {
        const [command, other] = Object.entries(COMMANDS).filter(([name]) => name.startsWith(`${word}`));
        if (!command || other) return complain(`Unknown command: '${word}'`);
        await client.process.stdout.write(
          await command[1]({ client, words, complain, has: (option) => given.has(option) }),
        );
      }
      return 0;
    } catch (error) {
      if (!(error instanceof MysqlError)) throw error;
      if (word)
        complain(
          `${/^(create|drop)$/.test(word) ? `${word.toUpperCase()} DATABASE` : word} failed; error: '${error.message}'`,
        );
      // A server that turns the client away is alive, and that is all that a ping asks.
      const status = error.code < 2000 && words.every((each) => each === 'ping') ? 0 : 1;
      return given.has('silent')
        ? status
        : complain(
            `connect to server at '${client.login.host}' failed\nerror: '${error.message}'${advice(client, error.code)}`,
            status,
          );
    }
  },
);
