import { cancelEvents, type EventMap, insertEvent } from '../kernel/events';
import { median } from '../kernel/median';
import type { Runtime } from '../kernel/runtime';
import { REREAD_PAUSE } from '../pacemaker/controller/decide';
import type { PendingEvent } from '../world/event';
import type { Millis } from '../world/time';
import type { World } from '../world/world';
import { type AgentRun, agentRuns } from './journals';
import type { JournalLine } from './recording';

/** A simulated event and a recorded journal line can match if they are within this many ms. */
const NEAR = 3000;
/** The shortest reaction time of a daemon or an agent, in ms. */
const PROMPTLY = 50;
/** How much later Pacemaker answered after a boot on the busy recording machine, in ms. */
const BOOT_LAG = 600;

/**
 * Replay aid: takes from the recorded journals the timings that differ between any two real runs:
 * - how much longer an agent ran on the busy recording machine,
 * - where in their intervals knet's next ping and the monitor that found a failure fell,
 * - whether the controller found writes pending after a membership change, and paused.
 * It only moves events in time; the simulator alone decides which events there are.
 */
export class RecordedTiming {
  readonly #seen = new Set<number>();
  readonly #used = new Set<JournalLine>();
  readonly #runs: readonly AgentRun[];

  constructor(
    readonly runtime: Runtime,
    readonly journals: ReadonlyMap<string, readonly JournalLine[]>,
    /** Simulated time of the recording's zero; null before it. */
    readonly zero: () => Millis | null,
  ) {
    this.#runs = agentRuns(journals);
  }

  follow(): void {
    const adjusters: Record<string, (event: PendingEvent, machine: string) => void> = {
      'pacemaker.operation': (event, machine) => this.#slowAgent(event, machine),
      'pacemaker.recurring': (event, machine) => this.#shiftMonitor(event, machine),
      'pacemaker.startup': (event, machine) => this.#slowBoot(event, machine),
      'corosync.links': (event, machine) => this.#shiftPings(event, machine),
      'pacemaker.scheduler': (event, machine) => this.#raceWrites(event, machine),
    };
    const isNew = ({ type, sequence }: PendingEvent) => type in adjusters && !this.#seen.has(sequence);
    this.runtime.spawn('recorded timing', async (task) => {
      for (;;) {
        await task.until(() => this.runtime.world.queue.find(isNew));
        for (const event of this.runtime.world.queue.filter(isNew)) {
          this.#seen.add(event.sequence);
          if (this.zero() !== null) adjusters[event.type]?.(event, event.machine ?? '');
        }
      }
    });
  }

  #timeOf({ t }: JournalLine): Millis {
    return Math.round(t * 1000) + (this.zero() ?? 0);
  }

  /** Finds a machine's recorded line with this text near this time. Each line is returned once. */
  #take(machine: string, text: string, time: Millis, within: Millis): JournalLine | undefined {
    const fits = (line: JournalLine) =>
      Math.abs(this.#timeOf(line) - time) <= within && line.message.includes(text) && !this.#used.has(line);
    const line = this.journals.get(machine)?.find(fits);
    if (line) this.#used.add(line);
    return line;
  }

  #slowAgent(event: PendingEvent, machine: string): void {
    const { callId, timeout } = event.payload as EventMap['pacemaker.operation'];
    const running = (world: World) =>
      world.machines[machine]?.pacemaker?.executor.running.find((each) => each.callId === callId);
    const { world } = this.runtime;
    const call = running(world);
    if (!world.machines[machine]?.load) return;
    if (timeout || !call || call.repeated || call.startedAt !== world.now) return;
    const took = this.#runTime(
      machine,
      call.operation === 'monitor' && call.intervalMs === 0 ? 'probe' : call.operation,
      call.resource,
    );
    if (took === undefined || took > call.timeoutMs) return;
    // An agent may need several events to finish.
    const copy = this.runtime.kernel.fork();
    while (running(copy.world) && copy.world.now < world.now + took && copy.step());
    const longer = world.now + took - copy.world.now;
    if (longer > 0) this.runtime.transact((draft) => move(draft, event, event.time + longer));
  }

  /** The recorded duration of the operation that starts now, or its median duration if this run has no journal. */
  #runTime(machine: string, operation: string, resource: string): Millis | undefined {
    const alike = this.#runs.filter((run) => run.operation === operation && run.resource === resource);
    const isNear = (line: JournalLine) => Math.abs(this.#timeOf(line) - this.runtime.world.now) <= NEAR;
    const own = alike.find(({ node, begun }) => node === machine && !this.#used.has(begun) && isNear(begun));
    if (own) this.#used.add(own.begun);
    return own?.took ?? (alike.length > 2 ? median(alike.map(({ took }) => took)) : undefined);
  }

  #slowBoot(event: PendingEvent, name: string): void {
    const { now, machines } = this.runtime.world;
    const { load, bootedAt = 0 } = machines[name] ?? {};
    const { step } = event.payload as EventMap['pacemaker.startup'];
    if (load && step === 'cib' && now - bootedAt < NEAR)
      this.runtime.transact((world) => move(world, event, event.time + BOOT_LAG));
  }

  #shiftMonitor(event: PendingEvent, machine: string): void {
    const { key } = event.payload as EventMap['pacemaker.recurring'];
    const { now, machines } = this.runtime.world;
    const pacemaker = machines[machine]?.pacemaker;
    const text = `Result of monitor operation for ${pacemaker?.executor.recurring[key]?.resource} on ${pacemaker?.nodeName}: not running`;
    const line = this.#take(machine, text, event.time, (event.time - now) / 2);
    if (line) this.runtime.transact((world) => move(world, event, this.#timeOf(line) - PROMPTLY));
  }

  #shiftPings(event: PendingEvent, machine: string): void {
    this.runtime.transact((world) => {
      const corosync = world.machines[machine]?.corosync;
      const due: Millis[] = [];
      for (const [peer, links] of Object.entries(corosync?.links ?? {})) {
        for (const [number, link] of Object.entries(links)) {
          if (link.dueAt === null) continue;
          const text = `host: ${peer} link: ${number} is ${link.connected ? 'down' : 'up'}`;
          // Either end's pings may have just been missed.
          const within = 2 * (corosync?.settings.totem.interfaces[number]?.pingInterval ?? 0);
          const line = this.#take(machine, text, link.dueAt, within);
          if (line) link.dueAt = Math.max(world.now, this.#timeOf(line));
          due.push(link.dueAt);
        }
      }
      if (due.length > 0) move(world, event, Math.max(world.now, Math.min(...due)));
    });
  }

  #raceWrites(event: PendingEvent, machine: string): void {
    const { now, machines } = this.runtime.world;
    const formed = machines[machine]?.corosync?.totem.formedAt ?? 0;
    if (now - formed > REREAD_PAUSE / 2) return;
    const ring = this.#take(machine, 'A new membership', formed, NEAR);
    const decision =
      ring &&
      this.journals.get(machine)?.find(({ t, message }) => t > ring.t && message.includes('Calculated transition'));
    if (!decision) return;
    const paused = this.#timeOf(decision) - this.#timeOf(ring) >= REREAD_PAUSE;
    if (paused === event.time - now >= REREAD_PAUSE) return;
    const time = paused ? event.time + REREAD_PAUSE : Math.max(now + PROMPTLY, event.time - REREAD_PAUSE);
    this.runtime.transact((world) => move(world, event, time));
  }
}

function move(world: World, event: PendingEvent, time: Millis): void {
  cancelEvents(world, ({ sequence }) => sequence === event.sequence);
  insertEvent(world, { ...event, time });
}
