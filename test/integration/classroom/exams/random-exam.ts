import { createHash } from 'node:crypto';
import { expect, vi } from 'vitest';
import { randomId } from '../../../../src/classroom/live/joining';
import { ClassError, type Member } from '../../../../src/classroom/live/protocol';
import type { ExamAction } from '../../../../src/classroom/sittings/changes';
import { sendStoredInput } from '../../../../src/classroom/sittings/outbox';
import { type SenderOptions, SittingSender } from '../../../../src/classroom/sittings/sender';
import { versionsOf } from '../../../../src/classroom/sittings/sitting';
import { defined } from '../defined';
import { InjectedFault, UnreliableClass } from '../unreliable-class';
import { EXAM, handOutExam, MINUTE, memoryStorage } from './exam-class';
import { Invigilator, SITTINGS_ALLOWED } from './invigilator';
import { commandEntry, commandsIn, ModelGrading, pointsOf } from './model-grading';

const STEPS = 80;

interface Computer {
  readonly options: SenderOptions;
  page?: SittingSender;
  /** Its storage has failed once, so only what the server acknowledged is promised. */
  hasLostWrite: boolean;
}

function tolerate(error: unknown): undefined {
  if (!(error instanceof ClassError || error instanceof InjectedFault)) throw error;
}

/** Two students with two computers each sit an exam through random mishaps, while their instructor intervenes. */
export class RandomExam {
  readonly #network: UnreliableClass;
  readonly #invigilator: Invigilator;
  readonly #grading = new ModelGrading();
  readonly #members: Member[];
  readonly #computers: Computer[];
  /** The commands that a browser has stored, and must deliver in the end. */
  readonly #stored: number[] = [];
  /** The points of each ended sitting, as they were last confirmed. */
  readonly #confirmed = new Map<string, number>();
  #commands = 0;

  /** `seen` collects the situations that have come up. */
  constructor(
    seed: number,
    readonly seen: Set<string>,
  ) {
    let draws = 0;
    this.#network = new UnreliableClass(
      () => createHash('sha256').update(`${seed} ${draws++}`).digest().readUInt32BE() / 2 ** 32,
    );
    this.#invigilator = new Invigilator(this.#network);
    this.#members = ['Ann', 'Bo'].map((name) => this.#network.store.join(name));
    this.#computers = this.#members.flatMap((member) => [0, 0.1].map((chance) => this.#computerOf(member, chance)));
  }

  #computerOf({ id, code }: Member, chanceOfLostWrite: number): Computer {
    const network = this.#network;
    const bootedAt = Math.floor(network.random() * network.now);
    const storage = memoryStorage(() => {
      if (!network.fails(chanceOfLostWrite)) return;
      computer.hasLostWrite = true;
      throw new InjectedFault('the write is lost');
    });
    const options = { server: network.client(code), student: id, storage, monotonic: () => network.now - bootedAt };
    const computer: Computer = { options, hasLostWrite: false };
    return computer;
  }

  async play(): Promise<void> {
    const network = this.#network;
    try {
      await handOutExam(network.instructor);
      await this.#change({ kind: 'settings', settings: { sittings: SITTINGS_ALLOWED } });

      network.isFaulty = true;
      for (let step = 0; step < STEPS; step++) {
        network.now += 5_000;
        await this.#step(this.#pick(this.#computers)).catch(tolerate);
        await this.#reliably(() => this.#expectSittings());
      }

      network.isFaulty = false;
      await network.deliverDelayed();
      network.now += 1_000 * MINUTE;
      network.restart();
      for (const { options } of this.#computers)
        await sendStoredInput(options.server, options.student, options.storage);

      await this.#expectSittings();
      await this.#expectNothingLost();
      await this.#upgrade();
    } finally {
      vi.useRealTimers();
      network.close();
    }
  }

  #pick<Item>(items: readonly Item[]): Item {
    return defined(items[Math.floor(this.#network.random() * items.length)]);
  }

  async #reliably(work: () => Promise<void>): Promise<void> {
    const { isFaulty } = this.#network;
    this.#network.isFaulty = false;
    await work();
    this.#network.isFaulty = isFaulty;
  }

  async #step(computer: Computer): Promise<void> {
    const network = this.#network;
    const weighted: [number, () => unknown][] = [
      [6, () => this.#type(computer)],
      [10, () => this.#type(computer).then(() => this.#send(computer))],
      [3, () => this.#send(computer)],
      [1, () => computer.page?.add([], true)],
      [3, () => this.#reload(computer)],
      [2, () => this.#reloadOffline(computer)],
      [2, () => this.#killServerDuring(computer)],
      [3, () => network.deliverDelayed(3)],
      [2, () => vi.setSystemTime(Date.now() + this.#pick([-540, -20, 40, 540]) * MINUTE)],
      [3, () => this.#wait(this.#pick([5, 10, 20]))],
      [5, () => this.#intervene(computer.options.student)],
      [1, () => this.#reliably(() => (network.random() < 0.3 ? this.#upgrade() : this.#expectGrades()))],
    ];
    await this.#pick(weighted.flatMap(([weight, action]) => Array.from({ length: weight }, () => action)))();
  }

  #wait(minutes: number): void {
    this.#network.now += minutes * MINUTE;
  }

  /** These students type on after the end, and in a page that no longer counts. */
  async #type(computer: Computer): Promise<void> {
    if (!computer.page) await this.#reload(computer);
    const page = defined(computer.page);
    const { length } = page;
    const command = ++this.#commands;

    await page.add([commandEntry(command, length)]);
    if (page.length > length && !computer.hasLostWrite) this.#stored.push(command);
  }

  async #send({ page }: Computer): Promise<void> {
    await page?.tick();
    if (!page || page.problem) return;

    const seat = defined(this.#invigilator.seats.get(page.sitting.id));
    expect(page.timeLeft, 'the time that a page shows').toBeLessThanOrEqual(this.#invigilator.timeLeft(seat));
    expect(page.isConfirmed, 'an answered page has nothing left to send').toBe(true);
  }

  /** Kills the tab. The next one sometimes asks for a sitting that it may not have. */
  async #reload(computer: Computer): Promise<void> {
    computer.page = undefined;
    const last = (await computer.options.server.exams()).exams[0]?.sittings.at(-1);
    const wantsNew = !last || last.end || this.#network.random() < 0.1;
    const number = (last?.number ?? 0) + (wantsNew ? 1 : 0);
    computer.page = (await SittingSender.open(computer.options, { lab: EXAM, number })).sender;
  }

  async #reloadOffline(computer: Computer): Promise<void> {
    computer.page = (await SittingSender.resume(computer.options, EXAM))?.sender;
  }

  /** The server dies between the arrival of input and its write. */
  async #killServerDuring(computer: Computer): Promise<void> {
    await this.#type(computer);
    const killed = new Promise(setImmediate).then(() => this.#network.restart());
    // If the sending fails at once, the kill must not strike a later step.
    await this.#send(computer).finally(() => killed);
  }

  #change(action: ExamAction): Promise<null> {
    return this.#network.instructor.changeExam({ id: randomId(), lab: EXAM, action });
  }

  async #intervene(student: string): Promise<void> {
    const own = this.#network.store.sittings.all().filter((each) => each.student === student);
    const actions: ExamAction[] = [
      { kind: 'extra-time', minutes: 5, student: this.#network.random() < 0.5 ? undefined : student },
      { kind: 'collect', student: this.#network.random() < 0.2 ? undefined : student },
      { kind: 'allow-sitting', student, number: own.length + 1 },
      ...own.flatMap((sitting): ExamAction[] => [
        { kind: 'reopen', student, number: sitting.number, minutes: 10 },
        { kind: 'count', student, number: sitting.number, ...this.#pick(versionsOf(sitting)) },
      ]),
    ];
    await this.#change(this.#pick(actions));
  }

  async #upgrade(): Promise<void> {
    await this.#expectGrades();
    const counted = commandsIn([...this.#invigilator.seats.values()].map((seat) => this.#invigilator.counted(seat)));
    this.#grading.upgrade(this.#network.store, this.#pick([0, ...counted]));
    this.#network.restart();
    await this.#expectGrades();
  }

  /** Every sitting and change is listed, with the deadline and the input that the rules give. */
  async #expectSittings(): Promise<void> {
    const invigilator = this.#invigilator;
    const { sittings, changes } = defined((await this.#network.instructor.examsOverview()).exams[0]);
    invigilator.check();
    expect(changes.map(({ id }) => id)).toEqual([...invigilator.changes.keys()]);
    expect(sittings.map(({ id }) => id).sort()).toEqual([...invigilator.seats.keys()].sort());

    for (const sitting of sittings) {
      const seat = defined(invigilator.seats.get(sitting.id));
      const { entries, sitting: state } = this.#network.store.sittings.work(sitting);
      expect([state.deadline, !state.end], 'deadline, and whether it runs').toEqual([
        seat.deadline,
        invigilator.timeLeft(seat) > 0,
      ]);
      expect(commandsIn(entries), 'the input that counts').toEqual(commandsIn(invigilator.counted(seat)));
      if (state.end) this.seen.add(`ended by ${state.end.by}`);
      if (!state.end || this.#confirmed.get(sitting.id) !== pointsOf(entries)) this.#confirmed.delete(sitting.id);
    }
  }

  async #expectNothingLost(): Promise<void> {
    const { instructor, store } = this.#network;
    const offered: number[] = [];
    for (const sitting of store.sittings.all()) {
      for (const version of versionsOf(sitting)) {
        offered.push(...commandsIn(await instructor.sittingInput(sitting.id, version)));
        if (version.isLate) this.seen.add('late input');
        if (version.isSuperseded) this.seen.add('fork');
      }
    }

    const acknowledged = commandsIn([...this.#invigilator.seats.values()]);
    expect(offered, 'acknowledged input').toEqual(expect.arrayContaining(acknowledged));
    expect(offered, 'input that a browser stored').toEqual(expect.arrayContaining(this.#stored));
  }

  /** A student is told their best ended sitting. Only one that was never confirmed may be missing after an upgrade. */
  async #expectGrades(): Promise<void> {
    const invigilator = this.#invigilator;
    await this.#grading.settle(this.#network.store);

    for (const member of this.#members) {
      const seats = [...invigilator.seats].filter(([, seat]) => seat.student === member.id);
      if (seats.some(([, seat]) => invigilator.timeLeft(seat) > 0)) continue;

      for (const [id, seat] of seats) {
        const counted = invigilator.counted(seat);
        if (this.#grading.replays(counted)) this.#confirmed.set(id, pointsOf(counted));
        else if (this.#confirmed.has(id)) this.seen.add('confirmed grade that no longer replays');
      }

      const told = (await this.#network.client(member.code).report({})).grades[EXAM]?.points ?? -1;
      expect(told, 'a confirmed grade').toBeGreaterThanOrEqual(
        Math.max(...seats.map(([id]) => this.#confirmed.get(id) ?? -1)),
      );
      expect([-1, ...seats.map(([, seat]) => pointsOf(invigilator.counted(seat)))], 'an earned grade').toContain(told);
    }
  }
}
