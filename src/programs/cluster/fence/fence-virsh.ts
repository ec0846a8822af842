import { type Attempt, tracePassed, traceRefused, untraced } from '../../../kernel/trace';
import { sshAttempt } from '../../network/ssh/attempts';
import { obeysFenceAgent } from '../../virt/hypervisor/attempts';
import { fenceAgent } from './agent';
import { LOGIN_OPTIONS, OUTPUT_OPTIONS, SHELL_OPTIONS, TIMING_OPTIONS } from './common-options';
import type { Outlet, PowerState } from './device';
import { misuse } from './failures';
import { ShellSession } from './shell-session';

const OPTIONS = [
  ...LOGIN_OPTIONS,
  ...SHELL_OPTIONS,
  '-o, --action=[action]',
  ...OUTPUT_OPTIONS,
  '-C, --separator=[char]',
  '--plug-separator=[char]',
  '--missing-as-off',
  ...TIMING_OPTIONS,
  '--retry-on=[attempts]',
  '--use-sudo',
  '--ssh-path=[path]',
  '--sudo-path=[path]',
];

/** Any other answer counts as off, even "command not found": see examples/plugs.txt. */
const powerOf = (state: string): PowerState =>
  /^(blocked|idle|no state|paused|running)\b/m.test(state) ? 'on' : 'off';

/** The rows of `virsh list`, which begin with a number or a dash. */
function outletsOf(table: string): Outlet[] {
  const rows = [...table.matchAll(/^ *(?:\d+|-) +(\S+) +(.+)$/gm)];
  return rows.map(([, name = '', state = '']) => ({ name, alias: '', state: powerOf(state) }));
}

const VERBS: Record<PowerState, string> = { on: 'start', off: 'destroy' };

/** `answer` is what `virsh domstate` has said of the domain. */
function plugAttempt({ session, settings }: ShellSession, domain: string, answer: string): Attempt {
  const attempt = sshAttempt(session.hostName, session.port, ({ world }, server) => {
    tracePassed('password', server.name);
    const isHidden = session.user !== 'root' && !/^(running|paused|shut off)/m.test(answer);
    if (isHidden && untraced(() => obeysFenceAgent(world, domain, 'status')))
      return traceRefused('account.libvirt', server.name, session.user, domain);
    return server.kind === 'hypervisor' && obeysFenceAgent(world, domain, settings.get('action'));
  });
  return { ...attempt, kind: 'fencing', target: domain };
}

/** fence_virsh: logs in to a hypervisor, whose domains are the plugs. */
export const fenceVirsh = fenceAgent(OPTIONS, async (process, settings, _facts, log) => {
  const shell = await ShellSession.open(process, settings, log);
  return {
    async state(domain) {
      const answer = await shell.run(`virsh domstate ${domain}`);
      const isExcused = settings.has('missing_as_off') && answer.includes('failed to get domain');
      if (!isExcused) process.announce(plugAttempt(shell, domain, answer));
      if (answer.includes('error:') && !isExcused)
        misuse('Failed: You have to enter existing name/UUID of virtual machine!');
      return powerOf(answer);
    },
    change: (domain, to) => shell.run(`virsh ${VERBS[to]} ${domain}`, 'power_timeout'),
    list: async () => outletsOf(await shell.run('virsh list --all')),
  };
});
