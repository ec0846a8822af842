/** Rules that a cluster must keep under faults. Each checker returns the violations that it found. */
import type { Simulation } from '../../src/simulation/simulation';
import type { Danger } from '../../src/world/danger';
import type { World } from '../../src/world/world';
import { type Command, nodeName, type Observer } from './driver';

/** Collects what the simulator's watchers report, such as a resource that is active twice. */
export class DangerChecker {
  readonly #found = new Map<number, string>();

  constructor(readonly isExpected: (kind: Danger['kind']) => boolean = () => false) {}

  readonly observe: Observer = (_step, { history }) => {
    for (const { id, kind, facts, time } of history) {
      const danger = /^danger\.(?!over)(.*)/.exec(kind)?.[1] as Danger['kind'] | undefined;
      if (danger && !this.isExpected(danger))
        this.#found.set(id, `t=${time / 1000}: ${danger}: ${facts.what} on ${facts.machines}`);
    }
  };

  get violations(): string[] {
    return [...this.#found.values()];
  }
}

/** Writes a file to the cluster's file system if this node has it mounted. Exit status 0 means that the file is durable. */
export const durableWrite = (node: string, name: string): Command => ({
  node,
  cmd: `mountpoint -q /data && echo ${name} | dd of=/data/${name} conv=fsync status=none`,
  limit: 5,
});

/** Every acknowledged `durableWrite` must be readable on each node that has the file system mounted at the end. */
export class DurabilityChecker {
  readonly #acknowledged = new Set<string>();

  readonly observe: Observer = (step, _world, status) => {
    const name = 'cmd' in step ? /of=\/data\/(\w+)/.exec(step.cmd)?.[1] : undefined;
    if (name !== undefined && status === 0) this.#acknowledged.add(name);
  };

  async violations(simulation: Simulation, machines: readonly string[]): Promise<string[]> {
    const found: string[] = [];
    let mounts = 0;
    for (const machine of machines) {
      const { status, stdout } = await simulation.command(machine, 'mountpoint -q /data && { cat /data/*; true; }', {
        limit: 60_000,
      });
      if (status !== 0) continue;
      mounts++;
      const lost = [...this.#acknowledged].filter((name) => !stdout.split('\n').includes(name));
      found.push(...lost.map((name) => `the synced file ${name} is missing on ${machine}`));
    }
    return mounts > 0 ? found : ['no node has the file system mounted'];
  }
}

/** After a repair all nodes must be online under one DC, and every resource must run. */
export async function recoveryViolations(
  simulation: Simulation,
  machines: readonly string[],
  resources: readonly string[],
): Promise<string[]> {
  const down = machines.filter((name) => simulation.world.machines[name]?.power !== 'running');
  if (down.length > 0) return down.map((name) => `${name} is not running`);
  const found: string[] = [];
  const dcs = new Set<string>();
  for (const machine of machines) dcs.add((await simulation.command(machine, 'crmadmin -D 2>&1')).stdout.trim());
  if (dcs.size !== 1 || !/node\d/.test([...dcs].join())) found.push(`no common DC: ${[...dcs].join(' | ')}`);
  const { stdout: status } = await simulation.command('node1', 'crm_mon -1 -r');
  if (!status.includes(`Online: [ ${machines.map(nodeName).join(' ')} ]`)) found.push('not every node is online');
  for (const name of resources)
    if (!new RegExp(`\\* ${name}\\s.*Started node`).test(status)) found.push(`${name} is not started`);
  if (/Stopped|FAILED|UNCLEAN|Promoted: \[ \S+ \S+ /.test(status))
    found.push('a resource is stopped, failed or promoted twice');
  return found.length > 0 ? [...found, status] : [];
}

/** Nodes that have shared a membership for this many ms know of each other's resources. */
const SETTLED_MS = 5_000;

/** For clusters without fencing: a resource must not start while it runs on another member of a settled partition. */
export class ExclusionChecker {
  readonly violations: string[] = [];
  #nextEntry = 0;
  readonly #locations = new Map<string, Set<string>>();
  readonly #memberships = new Map<string, { members: string; since: number }>();

  constructor(readonly exclusive: readonly string[]) {}

  readonly observe: Observer = (step, world) => {
    this.#read(world);
    // Nobody knows what a node with killed daemons still runs, so without fencing it is started elsewhere.
    if ('cmd' in step && step.cmd.startsWith('killall')) this.#forget(step.node);
  };

  #read({ history }: World): void {
    for (const { id, kind, machine, facts, time } of history) {
      if (id < this.#nextEntry) continue;
      this.#nextEntry = id + 1;
      if (machine === null) continue;
      if (kind === 'membership.formed') {
        const members = String(facts.members);
        if (this.#memberships.get(machine)?.members !== members)
          this.#memberships.set(machine, { members, since: time });
      } else if (kind === 'resource.started') this.#started(String(facts.resource), machine, time);
      else if (kind === 'resource.stopped') this.#locations.get(String(facts.resource))?.delete(machine);
      else if (kind.startsWith('power.')) this.#forget(machine);
    }
  }

  #forget(machine: string): void {
    for (const locations of this.#locations.values()) locations.delete(machine);
  }

  #started(resource: string, machine: string, time: number): void {
    const locations = this.#locations.get(resource) ?? new Set();
    this.#locations.set(resource, locations);
    const own = this.#memberships.get(machine);
    for (const other of locations) {
      const theirs = this.#memberships.get(other);
      if (other === machine || !own || !theirs || own.members !== theirs.members) continue;
      if (!this.exclusive.includes(resource) || time - Math.max(own.since, theirs.since) < SETTLED_MS) continue;
      this.violations.push(`t=${time / 1000}: ${resource} started on ${machine} while it runs on ${other}`);
    }
    locations.add(machine);
  }
}
