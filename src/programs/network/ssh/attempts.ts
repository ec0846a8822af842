import { entryOf } from '../../../kernel/records';
import { type Attempt, type Copy, tracePassed, traceRefused } from '../../../kernel/trace';
import { dialHost } from '../../../network/dial';
import { listenerAt } from '../../../network/sockets';
import type { Machine } from '../../../world/machine';
import type { PublicKey } from './keys';
import { acceptsPassword, admitsUser, authorizedLine, loginPolicy } from './login-policy';

export type Step = (copy: Copy, server: Machine, source: string) => boolean;

/** A connection to sshd, and then the step that the client has got to. */
export const sshAttempt = (host: string, port: number, step: Step = () => true): Attempt => ({
  kind: 'ssh',
  target: host,
  repeat(copy) {
    const way = dialHost(copy, host, port);
    const server = way && entryOf(copy.world.machines, way.machine);
    if (!way || !server) return false;

    const program = listenerAt(server, way.address, port, 'tcp')?.process;
    if (program && program !== 'sshd') return traceRefused('listener.other', server.name, `${port}/tcp`, program);
    return step(copy, server, way.source);
  },
});

/** What a client has offered so far. */
export interface Offered {
  readonly keys: PublicKey[];
  password?: string;
}

export const loginStep =
  (user: string, { keys, password }: Offered): Step =>
  ({ machine }, server, source) => {
    tracePassed('host-key', machine.name);
    const policy = loginPolicy(server, user, source);
    if (keys.some((key) => authorizedLine(server, policy, user, key))) return true;
    if (password !== undefined) return acceptsPassword(server, policy, user, password);
    return admitsUser(server, policy, user) && traceRefused('password.no-key', server.name, user);
  };
