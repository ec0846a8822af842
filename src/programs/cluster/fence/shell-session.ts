import type { Process } from '../../../shell/process';
import { ClientError, isAlive, openSession, type Session } from '../../network/ssh/client';
import { type ClientOptions, ConfigError, readClientConfig } from '../../network/ssh/config';
import { forcedForAgent } from '../../network/ssh/locked-host';
import { loginOptions } from '../../network/ssh/remote';
import { fail } from './failures';
import { type AgentLog, FenceError } from './log';
import { type Settings, seconds } from './settings';

/** sshd ends a login that doesn't get anywhere after two minutes. */
const LOGIN_GRACE_MS = 120_000;

/** A shell on the device, by ssh: the agent has logged in, and types commands. */
export class ShellSession {
  private constructor(
    readonly process: Process,
    readonly settings: Settings,
    readonly session: Session,
    readonly log: AgentLog,
  ) {}

  /** Logs in with the password, or with the identity file. Nobody looks at what ssh says: it works, or it doesn't. */
  static async open(process: Process, settings: Settings, log: AgentLog): Promise<ShellSession> {
    const patience = 1000 * seconds(settings, 'login_timeout');
    const host = settings.get('ip') ?? '';
    const identity = settings.get('identity_file');
    const options: ClientOptions = { values: new Map(), identityFiles: identity === undefined ? [] : [identity] };
    options.values.set('port', settings.get('ipport') ?? '22');
    if (identity === undefined) options.values.set('pubkeyauthentication', 'no');
    if (patience > 0) options.values.set('connecttimeout', String(patience / 1000));
    const deadline = process.world.now + (patience || LOGIN_GRACE_MS);
    const answer = answers(process, settings.get('password'), identity !== undefined, deadline);
    try {
      readClientConfig(process, options, host, null);
      const to = { user: settings.get('username') ?? 'root', host };
      const port = options.values.get('port');
      await log.say('INFO', `Running command: /usr/bin/ssh ${to.user}@${host} -p ${port}`);
      const session = await openSession(process, to, { options, quiet: true, verbose: false, answer });
      return new ShellSession(process, settings, session, log);
    } catch (error) {
      if (!(error instanceof ClientError) && !(error instanceof ConfigError)) throw error;
      return fail('login');
    }
  }

  /** Runs a command there; gives what it wrote, errors too. */
  async run(command: string, timeout: 'shell_timeout' | 'power_timeout' = 'shell_timeout'): Promise<string> {
    const { process, session } = this;
    const patience = 1000 * seconds(this.settings, timeout);
    await this.#open(patience);
    const login = loginOptions(process, session, 'dumb');
    const sudo = this.settings.has('use_sudo') ? `${this.settings.get('sudo_path') ?? 'sudo'} ` : '';
    const line = forcedForAgent(process.world, session.machine, `${sudo}${command}`);
    // A user's profile may choose libvirt's URI. Root needs none, and reading it would slow every monitor down.
    const argv = ['/bin/bash', session.user === 'root' ? '--noprofile' : '--login', '-c', line];
    await this.log.say('DEBUG', `Sent: ${sudo}${command}\n`);
    const { stdout, stderr } = await process.capture(argv, { ...login, executable: '/bin/bash', tty: null });
    if (process.world.machines[session.machine]?.boot !== session.boot) fail('lost');
    await this.#open(patience);
    await this.log.say('DEBUG', `Received: ${stdout}${stderr}`);
    return stdout + stderr;
  }

  /** Lost packets are sent again: a way that opens in time is as good as one that was never cut. */
  async #open(patience: number): Promise<void> {
    const { process, session } = this;
    if (isAlive(process, session)) return;
    const back = await process.until(() => (isAlive(process, session) ? true : undefined), patience || undefined);
    if (!back) fail('timedOut');
  }
}

/** Types what ssh asks for: once. Asked again, the agent goes on waiting for the prompt of a shell. */
function answers(process: Process, password: string | undefined, byKey: boolean, deadline: number) {
  let isTyped = false;
  return async (prompt: string): Promise<string | null> => {
    if (prompt.includes('continue connecting')) return 'yes';
    const isMine = prompt.startsWith('Enter passphrase') === byKey;
    if (isMine && !isTyped) {
      isTyped = true;
      if (password !== undefined) return password;
      throw new FenceError('Failed: You have to enter passphrase (-p) for identity file', true);
    }
    await process.sleep(Math.max(0, deadline - process.world.now));
    throw new ClientError('');
  };
}
