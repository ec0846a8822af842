import { hasPacemaker, isDc, type PacemakerMachine, partition } from '../pacemaker/peers';
import type { World } from '../world/world';
import type { RecordedLine } from './recording';

/**
 * Replay aid: takes the winner of each DC election from the recording. Real controllers compare the processor time they have used,
 * which after a common start differs by fractions of a millisecond, so any node may win. The aid gives the recorded winner the most
 * work before an election; the election itself is the simulator's. It also reproduces the equally random order in which the new DC
 * writes node states, which shows in the order of failed actions and clone instances.
 */
export class RecordedElections {
  readonly #seen: readonly { readonly t: number; readonly node: string; readonly dc: string }[];
  /** Nodes in the order in which their states were written. */
  readonly #order: readonly string[];

  constructor(recorded: readonly RecordedLine[]) {
    const orders = recorded.map((line) => failedNodes(line.stdout ?? ''));
    const failed = orders.reduce((longest, order) => (order.length > longest.length ? order : longest), []);
    const instances = recorded.map((line) => instanceNodes(line.stdout ?? '')).find(({ length }) => length > 0);
    this.#order = failed.length > 1 ? failed : (instances ?? []);
    this.#seen = recorded.flatMap((line) => {
      const dc = /Current DC: (?:<\/span><span>)?([\w.-]+) \(/.exec(line.stdout ?? '')?.[1];
      return dc === undefined || line.node === undefined ? [] : [{ t: line.t, node: line.node, dc }];
    });
  }

  /** Returns the change that makes the controllers' messages arrive in the recorded order, or null if none is needed. */
  arrange(world: World): ((draft: World) => void) | null {
    const running = Object.values(world.machines).filter(hasPacemaker);
    const open = running.filter((machine) => machine.pacemaker.controller.arrival === undefined);
    if (open.length === 0 || !open.every(({ pacemaker }) => this.#order.includes(pacemaker.nodeName))) return null;
    return (draft) => {
      for (const { name } of open) {
        const machine = draft.machines[name];
        if (!hasPacemaker(machine)) continue;
        machine.pacemaker.controller.arrival = this.#order.indexOf(machine.pacemaker.nodeName);
      }
    };
  }

  /** Returns the change that decides the first election after recorded second `t`, or null if none is needed. */
  prepare(world: World, t: number): ((draft: World) => void) | null {
    const running = Object.values(world.machines).filter(hasPacemaker);
    const done = new Set<string>();
    let nearest: { readonly t: number; readonly dc: string } | null = null;
    for (const machine of running) {
      if (done.has(machine.name)) continue;
      const members = partition(world, machine.name);
      for (const member of members) done.add(member.name);
      const next = this.#next(members, t);
      if (next && (nearest === null || next.t < nearest.t)) nearest = next;
    }
    nearest ??= this.#seen.find((each) => each.t >= t) ?? null;
    // The winner may be across a split that heals before the election.
    const winner = running.find((machine) => machine.pacemaker.nodeName === nearest?.dc);
    if (!winner) return null;
    const others = running.filter((machine) => machine !== winner).map((machine) => machine.pacemaker.controller.work);
    const most = Math.max(0, ...others);
    if (winner.pacemaker.controller.work >= most + LEAD / 2) return null;
    return (draft) => {
      const machine = draft.machines[winner.name];
      if (hasPacemaker(machine)) machine.pacemaker.controller.work = most + LEAD;
    };
  }

  /** The designated controller that a partition's nodes show next, other than the one it has. */
  #next(members: readonly PacemakerMachine[], t: number) {
    // After two partitions merge, either DC may be the next.
    const dcs = members.filter(isDc);
    const present = dcs.length === 1 ? dcs[0]?.pacemaker.nodeName : undefined;
    const names = members.map((member) => member.name);
    return this.#seen.find((each) => each.t >= t && names.includes(each.node) && each.dc !== present) ?? null;
  }
}

/** Nodes in the order in which a status lists their failed actions. */
function failedNodes(text: string): string[] {
  const list = /Failed Resource Actions:\n((?: +\* .*\n)+)/.exec(text)?.[1] ?? '';
  return [...new Set([...list.matchAll(/ on (\S+\.\S+) /g)].map((match) => match[1] as string))];
}

/** Nodes in the order of a clone's instances: as `--full` lists them, or the promoted one of equals first. */
function instanceNodes(text: string): string[] {
  const list = /Clone Set: .*\n((?: {4}\* (?:.*\t Started \S+|(?:P|Unp)romoted: .*)\n){2,})/.exec(text)?.[1] ?? '';
  return list.match(/\S+\.example\.com/g) ?? [];
}

/** A lead in work that is sure to win an election. */
const LEAD = 1000;
