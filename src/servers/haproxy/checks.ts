import { type EventHandlers, schedule } from '../../kernel/events';
import { logTo } from '../../machine/log';
import { fetchAtOnce } from '../../network/http-client';
import { connect } from '../../network/reach';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { recall, remember } from '../frontend/server';
import type { HaproxyConfig, ProxySection, Server } from './config';

declare module '../../kernel/events' {
  interface EventMap {
    /** The health check of one server is due. */
    'haproxy.check': { machine: string; pid: number; proxy: number; server: number };
  }
}

/** Shorter intervals would only slow the simulation down. */
const SHORTEST_INTERVAL_MS = 500;

function checkLater(
  world: World,
  delay: number,
  at: { machine: string; pid: number; proxy: number; server: number },
): void {
  schedule(world, delay, 'haproxy.check', at, {
    key: `haproxy.check/${Object.values(at).join('/')}`,
    machine: at.machine,
  });
}

export function startChecks(world: World, machine: Machine, pid: number): void {
  for (const [proxy, { servers }] of recall<HaproxyConfig>(machine, pid)?.proxies.entries() ?? [])
    for (const [server, { check }] of servers.entries())
      if (check) checkLater(world, 1, { machine: machine.name, pid, proxy, server });
}

/** Whether a check passes, and the reason as HAProxy logs it. */
function probe(
  world: World,
  from: string,
  { httpCheck, expectedStatus }: ProxySection,
  address: string,
  port: number,
): [boolean, string] {
  const { kind } = connect(world, from, address, port, 'tcp');
  if (kind === 'timeout' || kind === 'no-route') return [false, 'Layer4 timeout'];
  if (kind !== 'connected')
    return [
      false,
      `Layer4 connection problem, info: "${kind === 'refused' ? 'Connection refused' : 'No route to host'}"`,
    ];
  if (!httpCheck) return [true, 'Layer4 check passed'];
  const response = fetchAtOnce(
    world,
    from,
    { scheme: 'http', host: address, port, path: httpCheck.path },
    { method: httpCheck.method, headers: {}, body: '' },
  );
  if (!response) return [false, 'Layer7 invalid response'];
  const passes = expectedStatus === null ? response.status < 400 : response.status === expectedStatus;
  return [passes, `Layer7 ${passes ? 'check passed' : 'wrong status'}, code: ${response.status}`];
}

function changeText(proxy: ProxySection, server: Server, reason: string): string {
  const count = (backup: boolean) => proxy.servers.filter((each) => each.isUp && each.backup === backup).length;
  const left = `${count(false)} active and ${count(true)} backup servers ${server.isUp ? 'online' : 'left'}`;
  return `Server ${proxy.name}/${server.name} is ${server.isUp ? 'UP' : 'DOWN'}, reason: ${reason}. ${left}.`;
}

export const handlers: EventHandlers = {
  'haproxy.check'(world, at) {
    const machine = world.machines[at.machine];
    const config = machine && recall<HaproxyConfig>(machine, at.pid);
    const proxy = config?.proxies[at.proxy];
    const server = proxy?.servers[at.server];
    if (!machine || !config || !proxy || !server?.check) return;
    checkLater(world, Math.max(SHORTEST_INTERVAL_MS, server.check.interval), at);
    const [passes, reason] = probe(world, machine.name, proxy, server.address, server.check.port);
    if (passes === server.isUp && server.contrary === 0) return;
    server.contrary = passes === server.isUp ? 0 : server.contrary + 1;
    if (server.contrary >= Math.max(1, passes ? server.check.rise : server.check.fall)) {
      server.isUp = passes;
      server.contrary = 0;
      const unit = machine.processes[at.pid]?.unit ?? null;
      const say = (message: string) =>
        logTo(world, machine, { identifier: 'haproxy', pid: at.pid, unit, priority: 4, message });
      say(`[WARNING]  (${at.pid}) : ${changeText(proxy, server, reason)}`);
      if (!proxy.servers.some(({ isUp }) => isUp))
        say(
          `[ALERT]    (${at.pid}) : ${proxy.kind === 'listen' ? 'proxy' : 'backend'} '${proxy.name}' has no server available!`,
        );
    }
    remember(machine, at.pid, config);
  },
};
