import { checkPassword } from '../../../machine/accounts';
import { profileOf } from '../../../machine/distribution/profile';
import { logTo } from '../../../machine/log';
import { accountCredentials, findAccount, loginEnvironment } from '../../../shell/login';
import type { Credentials, Process, Program } from '../../../shell/process';
import type { Machine } from '../../../world/machine';
import { askSecret } from '../../system/accounts/passwords';
import { formatDate } from '../../system/coreutils/dates';

export const LINE = 'ttyS0';
export const ROOT: Credentials = { user: 'root', uid: 0, gid: 0, groups: [], home: '/root' };

const openLogin = ({ logins }: Machine) => logins.findLast(({ line, until }) => line === LINE && until === null);

/**
 * One login on a guest's serial line. Who comes to a line that wasn't watched has missed its prompt, and sees nothing before pressing
 * Enter; who left it logged in still is.
 */
export const getty =
  (isWatched: boolean): Program =>
  async (process) => {
    for (const signal of ['INT', 'TSTP', 'QUIT'] as const) process.onSignal(signal, () => {});
    if (!isWatched) await process.stdin.readLine();
    const account = findAccount(process.machine, openLogin(process.machine)?.user ?? (await logIn(process)));
    if (account) {
      const credentials = accountCredentials(process.machine, account);
      await process.run(['-bash'], {
        executable: account.shell,
        credentials,
        cwd: account.home,
        env: loginEnvironment(account, 'vt220'),
      });
    }
    process.transact((world, machine) => void Object.assign(openLogin(machine) ?? {}, { until: world.now }));
    return 0;
  };

async function logIn(process: Process): Promise<string> {
  const { stdin, stdout, machine } = process;
  await stdout.write(`\n${profileOf(machine).name}\nKernel ${machine.kernel} on an x86_64\n\n`);
  for (;;) {
    await stdout.write(`${process.machine.hostname.split('.')[0]} login: `);
    const user = (await stdin.readLine()) ?? process.exit(0);
    if (user === '') continue;
    const password = (await askSecret(process, 'Password: ', stdout)) ?? '';
    if (checkPassword(process.machine, user, password)) {
      await welcome(process, user);
      return user;
    }
    await process.sleep(2500);
    await stdout.write('Login incorrect\n\n');
  }
}

async function welcome(process: Process, user: string): Promise<void> {
  const before = process.machine.logins.findLast((login) => login.user === user);
  if (before)
    await process.stdout.write(
      `Last login: ${formatDate(process, process.world.epoch + before.since, '%a %b %e %H:%M:%S')} on ${before.line}\n`,
    );
  process.transact((world, machine) => {
    machine.logins.push({ user, line: LINE, from: '', since: world.now, until: null });
    const message = `pam_unix(login:session): session opened for user ${user}(uid=${findAccount(machine, user)?.uid}) by (uid=0)`;
    logTo(world, machine, { identifier: 'login', pid: process.pid, message });
  });
}
