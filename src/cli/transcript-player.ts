import type { Fault } from '../faults/fault';
import { entryOf } from '../kernel/records';
import { Cluster, ClusterError } from '../library';
import { applyChance } from '../search/chance';
import { type Clients, connect, lostWrites, written } from '../search/clients';
import { noSuchUser } from '../shell/command';
import { findAccount } from '../shell/login';
import type { Simulation } from '../simulation/simulation';
import type { Millis } from '../world/time';
import type { Entry } from './transcript';

type EntryOf<Kind> = Extract<Entry, { kind: Kind }>;

const WEAK_LINK =
  'a lossy or slow link shows what can happen, but not how often: real clusters can fail less often than this one';

export const seconds = (ms: number) => Math.round(ms) / 1000;

const isWeakLink = (fault: Fault) =>
  fault.kind === 'link' && !fault.cut && fault.loss !== 100 && Boolean(fault.loss || fault.delay);

/** Plays a transcript on the library's cluster. Only the lines that repeat a search's finding need the simulation itself. */
export class TranscriptPlayer {
  readonly cluster: Cluster;
  readonly #simulation: Simulation;
  readonly #start: Millis;
  /** The stress test's clients, which connect at their first line. */
  #clients?: Clients;

  constructor(simulation: Simulation) {
    this.cluster = new Cluster(simulation);
    this.#simulation = simulation;
    this.#start = simulation.world.now;
  }

  /** Plays one line, and returns its result as `quorate run` prints it. */
  async play(entry: Entry): Promise<object> {
    const t = seconds(this.#simulation.world.now - this.#start);

    switch (entry.kind) {
      case 'step':
        return { t, node: entry.node, cmd: entry.cmd, ...(await this.#run(entry)) };
      case 'wait':
        await this.cluster.wait(Math.max(entry.seconds, 0));
        return { t, wait: entry.seconds };
      case 'fault':
        return { t, fault: entry.fault, ...(await this.#inject(entry)) };
      case 'chance':
        this.#simulation.runtime.transact((world) => applyChance(world, entry.chance));
        return { t, chance: entry.chance };
      case 'clients':
        return { t, clients: 'write', lost: lostWrites(await this.#write()) };
    }
  }

  async #run({ node, cmd, stdin, user, limit }: EntryOf<'step'>): Promise<object> {
    // A transcript goes on after a wrong name, for which the library would throw.
    const machine = entryOf(this.#simulation.world.machines, node);
    if (machine?.power !== 'running')
      return { stdout: '', stderr: machine ? '' : `quorate: there is no machine ${node}\n`, rc: 255, secs: 0 };
    if (!findAccount(machine, user)) return { stdout: '', stderr: `${noSuchUser(user)}\n`, rc: 1, secs: 0 };

    const result = await this.cluster.run(node, cmd, { user, stdin, timeoutSeconds: Math.max(limit, 0) });
    return { stdout: result.stdout, stderr: result.stderr, rc: result.exitCode, secs: result.seconds };
  }

  async #inject({ fault }: EntryOf<'fault'>): Promise<object> {
    try {
      await this.cluster.inject(fault);
      if (isWeakLink(fault)) process.stderr.write(`quorate: ${WEAK_LINK}\n`);
      return {};
    } catch (error) {
      if (!(error instanceof ClusterError)) throw error;
      return { error: error.cause ?? error.message };
    }
  }

  async #write(): Promise<Clients> {
    const { runtime } = this.#simulation;

    // The servers' clients are loaded with the world's code, on its first run.
    await this.cluster.wait(0);
    this.#clients = written(this.#clients ?? connect(runtime), runtime);
    await this.cluster.wait(0);

    return this.#clients;
  }
}
