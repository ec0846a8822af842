import { MysqlError } from '../../../servers/mysql/error';
import { isMariadb } from '../../../servers/mysql/flavour';
import { refuse } from '../../kit/errors';
import { askSecret } from '../../system/accounts/passwords';
import { Client, clientTool, errorLine } from './client';
import { passwordStatement } from './mysqladmin';

const ABORTED = '\nAborting!';
const STEPS = [
  ['An account without a name lets anybody in.', 'Remove anonymous users?', "DELETE FROM mysql.user WHERE User = ''"],
  [
    "Over the network root's password could be guessed.",
    'Disallow root login remotely?',
    "DELETE FROM mysql.user WHERE User = 'root' AND Host NOT IN ('localhost', '127.0.0.1', '::1')",
  ],
  [
    "A database named 'test' is only for trying things out.",
    'Remove test database and access to it?',
    'DROP DATABASE IF EXISTS test',
  ],
  ['The server is to go by the accounts as they are now.', 'Reload privilege tables now?', 'FLUSH PRIVILEGES'],
] as const;

async function asRoot({ process, login }: Client): Promise<Client> {
  for (;;) {
    const password =
      (await askSecret(process, 'Enter current password for root (enter for none): ', process.stdout)) ??
      refuse(ABORTED);
    const client = new Client(process, { ...login, user: 'root', password });
    try {
      await client.connect();
      await process.stdout.write('OK, successfully used password, moving on...\n');
      return client;
    } catch (error) {
      if (!(error instanceof MysqlError)) throw error;
      await process.stderr.write(`${errorLine(error)}\n`);
    }
  }
}

async function newPassword(client: Client): Promise<string> {
  const { process } = client;
  const ask = async (prompt: string) => (await askSecret(process, prompt, process.stdout)) ?? refuse(ABORTED);
  for (;;) {
    const [password, again] = [await ask('New password: '), await ask('Re-enter new password: ')];
    if (password !== '' && password === again) return passwordStatement(client, password);
    await process.stdout.write(
      password === again ? "Sorry, you can't use an empty password here.\n\n" : 'Sorry, passwords do not match.\n\n',
    );
  }
}

export const secureInstallation = clientTool(
  { group: 'client', version: '1.0', operands: '', options: [] },
  async (anybody) => {
    const client = await asRoot(anybody);
    const { stdin, stdout, machine } = client.process;
    const offer = async (why: string, question: string, sql?: string) => {
      await stdout.write(`\n${why}\n\n${question} [Y/n] `);
      const isWanted = !/^n/i.test((await stdin.readLine()) ?? refuse(ABORTED));
      if (isWanted) await client.query(sql ?? (await newPassword(client)));
      await stdout.write(isWanted ? ' ... Success!\n' : ' ... skipping.\n');
    };
    if (isMariadb(machine))
      await offer(
        "With unix_socket the system's root needs no password.",
        'Switch to unix_socket authentication',
        'ALTER USER CURRENT_USER IDENTIFIED VIA unix_socket',
      );
    await offer("With a password other users of the system can be the database's root.", 'Change the root password?');
    for (const [why, question, sql] of STEPS) await offer(why, question, sql);
    await stdout.write('\nCleaning up...\n\nAll done!\n');
  },
);
