import { parse } from 'yaml';
import { faultSchema } from '../faults/fault';
import { injectFault } from '../faults/inject';
import { failSwitching } from '../lab/worlds/debian/power-controller';
import { rackOf } from '../lab/worlds/rack';
import { startWorld } from '../lab/worlds/worlds';
import { powerOff, powerOn } from '../machine/power';
import { addFault, cutBetween, removeFaults } from '../network/faults';
import { setCable } from '../network/links';
import { Simulation } from '../simulation/simulation';
import { withToolSet } from '../simulation/tool-set';
import type { ToolSetName } from '../world/tool-set';
import type { LogEntry } from '../world/unit';
import type { World } from '../world/world';
import { RecordedElections } from './elections';
import type { JournalLine, RecordedLine, StepOutput } from './recording';
import type { ScenarioLine } from './scenario';
import type { Setup } from './setups';
import { RecordedTiming } from './timing';

/** The result of playing a scenario. */
export interface Replay {
  readonly steps: StepOutput[];
  /** By number of the `!poll` directive (as text), then by `node command`. */
  readonly polls: Map<string, Map<string, StepOutput[]>>;
  /** What each machine has logged, through all its boots. */
  readonly journals: Map<string, JournalLine[]>;
  /** When each recorded fault happened here, by its recorded time. */
  readonly faults: Map<number, number>;
}

interface Recording {
  readonly setup: Setup;
  /** The machines, if they differ from those of the world `recording`. */
  readonly start?: World;
  readonly recorded: readonly RecordedLine[];
  readonly journals: ReadonlyMap<string, readonly JournalLine[]>;
}

type Step = Extract<ScenarioLine, { kind: 'step' }>;
type Directive = Extract<ScenarioLine, { kind: 'directive' }>;

/**
 * Plays a scenario's source in the world `recording`. On the busy recording machine commands took two to five times as long
 * as usual, while the daemons' timers ran normally. Each step is therefore started so that it ends at its recorded time (its duration
 * is measured in a fork), but never before the previous step has ended.
 */
export async function replayScenario(
  recording: Recording,
  lines: readonly ScenarioLine[],
  aids: boolean,
  tools?: ToolSetName,
): Promise<Replay> {
  const start = recording.start ?? (await startWorld('recording', 1));
  const player = new Player(recording, await withToolSet(start, tools), aids);
  await player.play(lines);
  await player.remainingSteps();
  await player.finish();
  return player.replay;
}

/** Plays lines at the simulator's own pace, without a recording to follow. */
export async function playScenario(start: World, lines: readonly ScenarioLine[]) {
  const player = new Player({ setup: {}, recorded: [], journals: new Map() }, start, false);
  await player.play(lines);
  return { world: player.simulation.world, steps: player.replay.steps };
}

/** How often the recorded winner of the next election is given its lead, in ms. */
const ELECTION_CHECK_MS = 100;

/** Networks of the recorded machines by interface. */
const NETWORKS: Record<string, string> & { eth0: string; eth1: string } = { eth0: 'outer', eth1: 'internal' };

/** Commands that take effect partway through their run time; they spend the rest querying daemons or waiting for the last node. */
const MIDWAY = /^pcs ((cluster )?status|cluster start (--all|node\S+( node\S+)+))$/;
const MIDWAY_PART = 0.6;
/** A poll that took longer than this many seconds was waiting for a daemon. */
const WAITED = 1;

/** The environment that the recorder gave each command. */
const ENVIRONMENT = { LANG: 'C.UTF-8', COLUMNS: '80', TERM: 'dumb' };

const names = (list: string) => list.split(',').filter((name) => name !== '');

class Player {
  readonly replay: Replay = { steps: [], polls: new Map(), journals: new Map(), faults: new Map() };
  readonly simulation: Simulation;
  readonly #recorded: RecordedLine[];
  /** Recorded background commands that have not been replayed yet. */
  readonly #recordedBackground: RecordedLine[];
  /** Median duration of a recorded pcs call, in seconds. */
  readonly #pcsSeconds: number;
  /** Simulated time of the recording's zero. */
  #zero: number | null = null;
  #background: Promise<void>[] = [];
  #pollCount = 0;
  readonly #logged = new WeakSet<LogEntry>();

  constructor(
    readonly recording: Recording,
    /** The machines, all off. */
    readonly start: World,
    readonly aids: boolean,
  ) {
    const { recorded, journals } = recording;
    this.simulation = new Simulation(start);
    this.#recorded = recorded.filter(
      (line) => !line.background && (line.cmd !== undefined || line.fault !== undefined),
    );
    this.#recordedBackground = recorded.filter((line) => line.background);
    const times = recorded.filter((line) => !line.poll && line.cmd?.startsWith('pcs ')).map((line) => line.secs ?? 0);
    this.#pcsSeconds = times.toSorted((a, b) => a - b)[Math.floor(times.length / 2)] ?? 0;
    this.simulation.runtime.onLeave = (world) => this.#keepJournals(world);
    if (!aids) return;
    new RecordedTiming(this.simulation.runtime, journals, () => this.#zero).follow();
    this.#followElections(new RecordedElections(recorded));
  }

  #followElections(elections: RecordedElections): void {
    const { runtime } = this.simulation;
    runtime.spawn('elections', async (task) => {
      for (;;) {
        const { world } = runtime;
        for (const change of [elections.prepare(world, this.#t), elections.arrange(world)])
          if (change) runtime.transact(change);
        await task.sleep(ELECTION_CHECK_MS);
      }
    });
  }

  get #now(): number {
    return this.simulation.world.now;
  }

  /** Seconds since the recording's zero. */
  get #t(): number {
    return (this.#now - (this.#zero ?? this.#now)) / 1000;
  }

  /** Seconds until the next recorded line. */
  get #left(): number {
    const next = this.#recorded[0];
    return this.#zero === null || !next ? Number.POSITIVE_INFINITY : next.t - this.#t;
  }

  /** Copies new log lines, because machines keep only the latest ones. */
  #keepJournals({ machines }: World): void {
    for (const { name, log } of Object.values(machines)) {
      const lines = this.replay.journals.get(name) ?? [];
      this.replay.journals.set(name, lines);
      for (const entry of log.slice(log.findLastIndex((each) => this.#logged.has(each)) + 1)) {
        this.#logged.add(entry);
        if (this.#zero !== null)
          lines.push({
            t: (entry.time - this.#zero) / 1000,
            message: `${entry.identifier}[${entry.pid ?? 0}]: ${entry.message}`,
          });
      }
    }
  }

  async play(lines: readonly ScenarioLine[]): Promise<void> {
    for (const line of lines) {
      if (line.kind === 'step') await this.step(line);
      else await this.directive(line);
    }
  }

  async step(step: Step): Promise<void> {
    if (step.quiet) {
      await this.#delayQuiet(step);
      await this.#run(step.node, step.command, step);
      return;
    }
    const isLine = (line: RecordedLine) => line.node === step.node && line.cmd === step.command && !line.poll;
    const lasts = this.#recorded.length > 0 ? await this.#measure(step) : 0;
    await this.#waitFor(isLine, lasts);
    // A command that timed out is assumed to have started as slowly as a typical pcs call.
    const late = lasts >= step.limit * 1000 ? Math.floor(this.#pcsSeconds) : 0;
    await this.#pass(late);
    this.replay.steps.push(await this.#run(step.node, step.command, { ...step, limit: step.limit - late }));
  }

  /**
   * The time of a quiet step was not recorded. It is assumed to take as long as a typical pcs call and to take effect at its end,
   * but no later than the next recorded line.
   */
  async #delayQuiet(step: Step): Promise<void> {
    const next = this.#recorded[0];
    if (this.#zero === null || !next || !step.command.startsWith('pcs ')) return;
    const slack = Math.min(this.#pcsSeconds, next.t - this.#t) * 1000 - (await this.#measure(step));
    if (slack > 0) await this.#pass(slack / 1000);
  }

  /** Replays the steps that were recorded after the end of the scenario's source, part of which was lost. */
  async remainingSteps(): Promise<void> {
    for (const line of [...this.#recorded]) {
      const { node, cmd, user = 'root', stdin = '', poll, fault } = line;
      if (poll && this.#recorded.includes(line)) await this.#poll();
      if (fault === 'all cuts healed') await this.directive({ kind: 'directive', name: 'heal', argument: '' });
      if (poll || node === undefined || cmd === undefined) continue;
      await this.step({ kind: 'step', quiet: false, user, node, limit: 120, stdin, command: cmd });
    }
  }

  async directive({ name, argument }: Directive): Promise<void> {
    const change = (apply: (world: World) => void) => this.simulation.runtime.transact(apply);
    switch (name) {
      case 'up':
      case 'kernels':
        return this.#up(names(argument));
      case 'cluster':
        return this.#cluster(argument);
      case 'sleep':
        return this.#pass(Math.max(0, Math.min(Number(argument), this.#left)));
      case 'settle':
        return this.#settle(argument);
      case 'waitfor':
        return this.#until(argument);
      case 'poll':
        return this.#poll();
      case 'all':
        return this.#all(argument);
      case 'bg':
        return this.#inBackground(argument);
      case 'poweroff':
        for (const node of names(argument)) {
          await this.#waitFor((line) => line.fault === `power off ${node} (abrupt)`);
          change((world) => powerOff(world, node));
        }
        return;
      case 'boot':
        return this.#boot(names(argument));
      case 'partition':
        return this.#partition(argument);
      case 'oneway': {
        const [from = '', to = '', nic = '1'] = argument.split(' ');
        await this.#waitFor((line) => line.fault?.startsWith('drop packets') ?? false);
        change((world) => addFault(world, { network: NETWORKS[`eth${nic}`], from, to, bothWays: false }));
        return;
      }
      case 'heal':
        await this.#waitFor((line) => line.fault === 'all cuts healed');
        change((world) => removeFaults(world));
        return;
      case 'link': {
        const [node = '', nic = '', state = ''] = argument.split(' ');
        await this.#waitFor((line) => line.fault === `link ${node} eth${nic} ${state}`);
        change((world) => setCable(world, node, `eth${nic}`, state === 'up'));
        if (state !== 'up') this.#replug(node, `eth${nic}`);
        return;
      }
      case 'fault': {
        const space = argument.indexOf(' ');
        const [node, command] = [argument.slice(0, space), argument.slice(space + 1)];
        await this.#waitFor((line) => line.fault === command && line.node === node);
        await this.#run(node, command, {});
        if (command === 'systemctl reboot' && this.recording.setup.rebootStaysOff) this.#stayOff(node);
        return;
      }
      case 'inject':
        return change((world) => {
          const problem = injectFault(world, faultSchema.parse(parse(argument)));
          if (problem !== null) throw new Error(`!inject ${argument}: ${problem}`);
        });
      case 'rack':
        return change((world) => {
          const servers = Object.values(world.machines).filter(({ kind }) => kind === 'guest');
          const serverNames = servers.map((server) => server.name);
          world.rack = rackOf(serverNames, NETWORKS.eth0);
        });
      case 'mark':
      case 'since':
      case 'journal':
      case 'save':
      case 'snap':
        return;
      case 'fencefail':
        await this.#waitFor((line) => line.fault?.startsWith('power controller fails for: ') ?? false);
        change((world) => failSwitching(world, argument));
        return;
      default:
        throw new Error(`unknown scenario directive !${name}`);
    }
  }

  async finish(): Promise<void> {
    let open = this.#background.length;
    for (const job of this.#background) void job.then(() => open--);
    await this.simulation.runtime.run(this.#now + 200_000, () => open === 0);
  }

  /** Powers everything off and on again: a fresh world in which these machines run. */
  async #up(nodes: readonly string[]): Promise<void> {
    const { runtime } = this.simulation;
    const queue = this.start.queue.map((event) => ({ ...event, time: event.time + this.#now - this.start.now }));
    runtime.kernel.restore({ ...this.start, now: this.#now, queue });
    runtime.transact((world) => {
      const average = this.recording.setup.load;
      if (this.aids && average)
        for (const machine of Object.keys(world.machines)) injectFault(world, { kind: 'load', machine, average });
      for (const node of nodes) powerOn(world, node);
    });
    await runtime.run(this.#now + 60_000, () => nodes.every((node) => this.#isReady(node)));
    await this.#pass(0.3);
    for (const { on, run } of this.recording.setup.start ?? []) await this.#run(on, run, {});
    this.#zero ??= this.#now;
  }

  /** Only containers start pcsd as they boot. */
  #isReady(node: string): boolean {
    const machine = this.simulation.world.machines[node];
    const unit = machine?.virtualization === 'container' ? 'pcsd.service' : 'multi-user.target';
    return machine?.units[unit]?.active === 'active';
  }

  async #cluster(argument: string): Promise<void> {
    const [name, list = '', ...options] = argument.split(/\s+/);
    const nodes = names(list);
    const full = nodes.map((node) => `${node}.example.com`).join(' ');
    const first = nodes[0] as string;
    // The recording begins when this has ended.
    this.#zero = null;
    await this.#run(first, `pcs host auth -u hacluster -p centos ${full}`, {});
    await this.#run(first, `pcs cluster setup ${name} ${full} ${options.join(' ')} --start --wait=60`, {});
    await this.#settle(`${first} 60`);
    this.#zero = this.#now;
  }

  /** Waits until a DC exists and the cluster is idle, as the recorder does. */
  async #settle(argument: string): Promise<void> {
    const [node = '', seconds] = argument.split(' ');
    const end = this.#now + Math.min(Number(seconds ?? 60), this.#left) * 1000;
    const test =
      'crmadmin -q -D 2>&1 | grep -q . && crmadmin -q -S $(crmadmin -q -D) 2>&1 | grep -q S_IDLE && crm_resource --wait --timeout=20';
    while (this.#now < end) {
      if ((await this.#run(node, test, { limit: Math.min(30, (end - this.#now) / 1000) })).rc === 0) return;
      await this.#pass(Math.min(0.5, Math.max(0.001, (end - this.#now) / 1000)));
    }
  }

  async #until(argument: string): Promise<void> {
    const [node = '', seconds, ...test] = argument.split(' ');
    const end = this.#now + Number(seconds) * 1000;
    while (this.#now < end) {
      if ((await this.#run(node, test.join(' '), { limit: 15 })).rc === 0) return;
      await this.#pass(0.2);
    }
  }

  /** Polls at the recorded times: in the middle of each call, or at its start if it had to wait. */
  async #poll(): Promise<void> {
    const series = new Map<string, StepOutput[]>();
    this.replay.polls.set(String(this.#pollCount++), series);
    this.#recorded.splice(
      0,
      this.#recorded.findIndex(({ poll }) => poll),
    );
    const count = this.#recorded.findIndex(({ poll }) => !poll);
    const looks = this.#recorded.splice(0, count < 0 ? this.#recorded.length : count);
    const lead = ({ secs = 0, cmd }: RecordedLine) => (cmd?.startsWith('pcs ') || secs > WAITED ? 0 : secs / 2);
    for (const look of looks.toSorted((a, b) => a.t + lead(a) - b.t - lead(b))) {
      const { t, node = '', cmd = '' } = look;
      await this.#pass(Math.max(0, t + lead(look) - this.#t));
      const outputs = series.get(`${node} ${cmd}`) ?? [];
      series.set(`${node} ${cmd}`, outputs);
      // A poll that blocks must not delay the others.
      const job = this.#run(node, cmd, { limit: 30 }, false).then((output) => {
        outputs.push({ ...output, t: output.t - lead(look) });
        outputs.sort((a, b) => a.t - b.t);
      });
      this.#background.push(job);
    }
    await this.#pass(0.02);
  }

  async #all(argument: string): Promise<void> {
    const space = argument.indexOf(' ');
    const command = argument.slice(space + 1);
    for (const node of names(argument.slice(0, space))) {
      // The recorder ran these concurrently, so their lines come in any order.
      await this.#waitFor((line) => line.node === node && line.cmd === command, undefined, false);
      this.replay.steps.push(await this.#run(node, command, {}));
    }
  }

  /** Starts a background command, delayed by half of the extra time that it took on the busy recording machine. */
  async #inBackground(argument: string): Promise<void> {
    const [node = '', command = ''] = argument.split('$ ').map((part) => part.trim());
    const at = this.#recordedBackground.findIndex((line) => line.node === node && line.cmd === command);
    const [recorded] = at < 0 ? [] : this.#recordedBackground.splice(at, 1);
    const step: Step = { kind: 'step', quiet: false, user: 'root', node, limit: 120, stdin: '', command };
    const delay = recorded ? Math.max(0, (recorded.secs ?? 0) * 1000 - (await this.#measure(step))) / 2 : 0;
    const job = new Promise<void>((ended) => {
      this.simulation.runtime.spawn('background', async (task) => {
        await task.sleep(Math.round(delay));
        const t = this.#t;
        const options = { drive: false, env: ENVIRONMENT, limit: 120_000 };
        void this.simulation.command(node, command, options).then(({ stdout, stderr, status }) => {
          this.replay.steps.push({ t, node, cmd: command, stdout, stderr, rc: status, secs: this.#t - t });
          ended();
        });
      });
    });
    this.#background.push(job);
  }

  async #boot(nodes: readonly string[]): Promise<void> {
    const { runtime } = this.simulation;
    for (const node of nodes) {
      await this.#waitFor((line) => line.fault === `power on ${node}`);
      runtime.transact((world) => powerOn(world, node));
    }
    await runtime.run(this.#now + Math.round(Math.min(30, this.#left) * 1000), () =>
      nodes.every((node) => this.#isReady(node)),
    );
  }

  async #partition(argument: string): Promise<void> {
    const [, where, list = ''] = /^(?:(both|eth0):)?(.*)$/.exec(argument) ?? [];
    const sides = list.split('|').map(names);
    await this.#waitFor((line) => line.fault?.startsWith('partition ') ?? false);
    this.simulation.runtime.transact((world) => {
      if (where !== 'eth0') cutBetween(world, sides, NETWORKS.eth1);
      if (where !== undefined) cutBetween(world, sides, NETWORKS.eth0);
    });
  }

  /** The recorder recreates a node's interfaces at each power-on, which plugs the cable back in. */
  #replug(node: string, nic: string): void {
    const { runtime } = this.simulation;
    runtime.spawn('replug', async (task) => {
      await task.until(() => runtime.world.machines[node]?.power === 'off' || undefined);
      runtime.transact((world) => setCable(world, node, nic, true));
    });
  }

  /** The node goes down by itself, and doesn't come up again. */
  #stayOff(node: string): void {
    const { runtime } = this.simulation;
    runtime.spawn('stay off', async (task) => {
      await task.until(() => {
        const power = this.simulation.world.machines[node]?.power;
        return power === 'off' || power === 'booting' ? power : undefined;
      });
      runtime.transact((world) => powerOff(world, node));
    });
  }

  async #pass(seconds: number): Promise<void> {
    await this.simulation.runtime.run(this.#now + Math.round(seconds * 1000));
  }

  /** Simulated ms that a step takes now. */
  async #measure(step: Step): Promise<number> {
    const copy = Simulation.ofFork(this.simulation.world);
    if (copy.world.machines[step.node]?.power !== 'running') return 0;
    const { user, stdin } = step;
    await copy.command(step.node, step.command, { user, stdin, limit: step.limit * 1000 });
    return copy.world.now - this.#now;
  }

  /**
   * Advances to the start of the matching recorded line or, with `lasts`, to that many ms before its end. If `ordered`, earlier
   * recorded lines are discarded.
   */
  async #waitFor(isLine: (line: RecordedLine) => boolean, lasts?: number, ordered = true): Promise<void> {
    const at = this.#recorded.findIndex(isLine);
    if (at < 0) return;
    const line = this.#recorded[at] as RecordedLine;
    if (!line.poll) this.#recorded.splice(ordered ? 0 : at, ordered ? at + 1 : 1);
    const spare = lasts === undefined ? 0 : Math.max(0, (line.secs ?? 0) * 1000 - lasts);
    const moment = line.t * 1000 + spare * (MIDWAY.test(line.cmd ?? '') ? MIDWAY_PART : 1);
    const target = (this.#zero ?? this.#now) + Math.round(moment);
    if (target > this.#now) await this.simulation.runtime.run(target);
    if (line.fault !== undefined) this.replay.faults.set(line.t, this.#t);
  }

  async #run(node: string, command: string, options: Partial<Step>, drive = true): Promise<StepOutput> {
    const t = this.#t;
    const begin = this.#now;
    const off = { t, node, cmd: command, stdout: '', stderr: '', rc: 255, secs: 0 };
    if (this.simulation.world.machines[node]?.power !== 'running') return off;
    const result = await this.simulation.command(node, command, {
      user: options.user ?? 'root',
      stdin: options.stdin ?? '',
      env: ENVIRONMENT,
      drive,
      limit: Math.ceil((options.limit ?? 120) * 1000),
    });
    const secs = (this.#now - begin) / 1000;
    return { t, node, cmd: command, stdout: result.stdout, stderr: result.stderr, rc: result.status, secs };
  }
}
