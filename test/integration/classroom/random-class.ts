import { createHash } from 'node:crypto';
import { expect } from 'vitest';
import { ROSTER } from '../../../src/classroom/gradebook/entries';
import { gradebookOf } from '../../../src/classroom/gradebook/gradebook';
import { randomId, requestNumber } from '../../../src/classroom/live/joining';
import { ClassError } from '../../../src/classroom/live/protocol';
import { type Submission, submissionsInFile } from '../../../src/classroom/roster/submissions';
import { type Grader, gradeAll } from '../../../src/cli/grade/graders';
import type { Author } from '../../../src/engine/class/work-results';
import { Browser } from './browser';
import { type Computer, LABS, labFiles } from './computer';
import { defined } from './defined';
import { InjectedFault, UnreliableClass } from './unreliable-class';

const LISTED = ['31', '32'].map((id) => ({ name: '김민수', id, email: '' }));
const STEPS = 40;

interface Student {
  readonly listed: (typeof LISTED)[number];
  /** The one in use comes first. */
  readonly browsers: Browser[];
  /** The most goals that the student has ever met in each lab. */
  readonly earned: Record<string, number>;
}

function tolerate(error: unknown): undefined {
  const isExpected = error instanceof ClassError && ['unreachable', 'storage', 'waiting'].includes(error.problem);
  if (!isExpected && !(error instanceof InjectedFault)) throw error;
}

/** Two namesakes work through a random series of faults. Afterwards nothing may be lost. */
export class RandomClass {
  readonly #network: UnreliableClass;
  readonly #students: Student[] = LISTED.map((listed) => ({ listed, browsers: [], earned: {} }));

  constructor(
    readonly seed: number,
    readonly newComputer: (author: Author) => Promise<Computer>,
    readonly grader: Grader,
  ) {
    let draws = 0;
    this.#network = new UnreliableClass(
      () => createHash('sha256').update(`${seed} ${draws++}`).digest().readUInt32BE() / 2 ** 32,
    );
  }

  async play(): Promise<void> {
    const network = this.#network;
    try {
      await network.instructor.saveEntry(ROSTER, JSON.stringify(LISTED));
      network.isFaulty = true;
      for (const student of this.#students) await this.#sitDown(student);
      for (let step = 0; step < STEPS; step++) await this.#step(this.#pick(this.#students)).catch(tolerate);

      network.isFaulty = false;
      for (const { browsers } of this.#students) {
        // Work that is unsent when a browser closes waits there until it is opened again.
        for (const browser of browsers) await browser.flush();
        expect(browsers.filter(({ sender }) => !sender.isConfirmed)).toEqual([]);
        await defined(browsers[0]).receive();
      }
      await this.#expectEqualGrades();
      await this.#expectResumption(this.#pick(this.#students));
      await this.#expectEqualGrades();
    } finally {
      for (const { computer } of this.#students.flatMap(({ browsers }) => browsers)) await computer.close();
      network.close();
    }
  }

  #pick<Item>(items: readonly Item[]): Item {
    return defined(items[Math.floor(this.#network.random() * items.length)]);
  }

  async #step(student: Student): Promise<void> {
    const browser = defined(student.browsers[0]);
    const { sender, receiver } = browser;
    const weighted: [number, () => unknown][] = [
      [6, () => this.#work(student)],
      [2, () => sender.captureChanges()],
      [1, () => sender.captureWorkFile()],
      [2, () => browser.send()],
      [4, () => browser.flush()],
      [2, () => browser.receive()],
      [1, () => receiver.offer && receiver.settle(receiver.offer)],
      [2, () => browser.reload()],
      [1, () => this.#network.restart()],
      [2, () => this.#network.deliverDelayed(2)],
      [1, () => this.#sitDown(student).then((next) => next.receive())],
      [1, () => defined(student.browsers.reverse()[0]).reload()],
    ];
    await this.#pick(weighted.flatMap(([weight, action]) => Array.from({ length: weight }, () => action)))();
  }

  async #work({ browsers, earned }: Student, lab = this.#pick(LABS)): Promise<number> {
    const met = await defined(browsers[0]).work(lab, this.#network.random() < 0.2);
    earned[lab] = Math.max(earned[lab] ?? 0, met);
    return met;
  }

  /** Joins at a new computer, with the instructor's approval if the student has joined before. */
  async #sitDown(student: Student): Promise<Browser> {
    const network = this.#network;
    const { name, id: studentId } = student.listed;
    const ticket = randomId();
    const join = () => network.client(network.store.invitation).join(name, { ticket, studentId }).catch(tolerate);
    const approve = async () => {
      const request = (await network.instructor.view()).requests.find(({ number }) => number === requestNumber(ticket));
      if (request) await network.instructor.decide(request.id, { student: defined(request.candidates[0]) });
    };

    let member = await join();
    for (; !member; member = await join()) {
      if (network.fails(0.1)) network.restart();
      if (student.browsers.length > 0) await approve().catch(tolerate);
    }

    const browser = new Browser(network, member, await this.newComputer({ name: member.name, sender: member.id }));
    browser.meanwhile = async () => {
      if (network.fails(0.1)) await this.#work(student);
    };
    await browser.reload();
    student.browsers.unshift(browser);
    return browser;
  }

  /** A new computer continues from the last confirmed command, whichever old requests arrive after it. */
  async #expectResumption(student: Student): Promise<void> {
    const lab = this.#pick(LABS);
    const met = await this.#work(student, lab);
    await defined(student.browsers[0]).flush();
    await this.#network.deliverDelayed();
    this.#network.restart();

    const next = await this.#sitDown(student);
    await next.receive();
    await next.computer.open(lab);
    expect(next.computer.met(), `seed ${this.seed}: goals met at a new computer`).toBe(met);
  }

  async #expectEqualGrades(): Promise<void> {
    const { instructor } = this.#network;
    const received: Submission[] = [];
    for (
      let page = await instructor.results(0);
      page.length > 0;
      page = await instructor.results(defined(page.at(-1)).number)
    )
      received.push(...page.map(({ number, text }) => ({ source: String(number), text })));
    const entries = new Map((await instructor.entries(0)).map(({ key, value }) => [key, value]));

    const inFiles: Submission[] = [];
    for (const { browsers } of this.#students)
      inFiles.push(
        ...(await submissionsInFile('work.zip', new Blob([(await defined(browsers[0]).computer.saveAll()).slice()]))),
      );

    const live = await this.#grades(received, entries);
    expect(live, `seed ${this.seed}: work files`).toEqual(
      await this.#grades(inFiles, new Map([[ROSTER, JSON.stringify(LISTED)]])),
    );
    expect(live, `seed ${this.seed}: goals met`).toEqual(
      this.#students.map(({ listed, earned }) => [listed.id, earned]),
    );
  }

  /** Each row's ID and points, by the functions behind `quorate grade`. */
  async #grades(submissions: readonly Submission[], entries: Map<string, string>) {
    const graded = await gradeAll(submissions, (lab) => ({ files: labFiles(lab) }), [this.grader]);
    const { columns, rows } = gradebookOf(graded, entries, null, []);
    return rows.map(({ student: [{ listed }], cells }) => [
      listed?.id,
      Object.fromEntries(columns.map(({ id }, at) => [id, cells[at]?.best.submission.verified?.score.points])),
    ]);
  }
}
