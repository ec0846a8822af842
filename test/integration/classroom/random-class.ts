import { createHash } from 'node:crypto';
import { expect } from 'vitest';
import { memberKey, ROSTER } from '../../../src/classroom/gradebook/entries';
import { allNotes, type Gradebook, type GradebookRow } from '../../../src/classroom/gradebook/gradebook';
import { randomId, requestNumber } from '../../../src/classroom/live/joining';
import { ClassError } from '../../../src/classroom/live/protocol';
import { type Submission, submissionsInFile } from '../../../src/classroom/roster/submissions';
import type { Grader } from '../../../src/cli/grade/graders';
import type { Author } from '../../../src/engine/class/work-results';
import { rankOf } from '../../../src/lab/grading/score';
import { Browser } from './browser';
import { type Computer, GOALS, LABS, VERSIONS, type Version } from './computer';
import { defined } from './defined';
import { Instructor, type Plan } from './instructor';
import { InjectedFault, UnreliableClass } from './unreliable-class';

const LISTED = ['31', '32'].map((id) => ({ name: '김민수', id, email: '' }));
const STEPS = 40;
const ALL_VERSIONS = Object.keys(VERSIONS) as Version[];

/** A moment at which a student had met so many of `GOALS`. */
interface Work {
  readonly lab: string;
  readonly version: Version;
  readonly met: number;
}

interface Student {
  readonly listed: (typeof LISTED)[number];
  /** The one in use comes first. */
  readonly browsers: Browser[];
  readonly work: Work[];
}

function tolerate(error: unknown): undefined {
  const isExpected = error instanceof ClassError && ['unreachable', 'storage', 'waiting'].includes(error.problem);
  if (!isExpected && !(error instanceof InjectedFault)) throw error;
}

function rankIn(version: Version, met: number): number {
  const { goals } = VERSIONS[version];
  const points = GOALS.slice(0, met).filter((goal) => goals.includes(goal)).length;
  return rankOf({ points, of: goals.length, passed: points === goals.length });
}

/** The rank of each of a row's cells. Undefined for one without points. */
function gradesIn({ columns }: Gradebook, { cells }: GradebookRow): Record<string, number | undefined> {
  return Object.fromEntries(
    columns.flatMap(({ id }, at) => {
      const score = cells[at]?.best.submission.verified?.score;
      return cells[at] ? [[id, score && rankOf(score)]] : [];
    }),
  );
}

async function patiently<Answer>(ask: () => Promise<Answer>): Promise<Answer> {
  for (;;) {
    const answer = await ask().catch(tolerate);
    if (answer !== undefined) return answer;
  }
}

/** Two namesakes work through a random series of faults, while their instructor edits, replaces and exports. Afterwards nothing may be lost. */
export class RandomClass {
  readonly #network: UnreliableClass;
  readonly #students: Student[] = LISTED.map((listed) => ({ listed, browsers: [], work: [] }));
  readonly #instructor: Instructor;
  #plan: Plan = {};
  /** The version in which each lab was last handed out. */
  readonly #latest: Record<string, Version> = {};

  constructor(
    readonly seed: number,
    readonly newComputer: (author: Author) => Promise<Computer>,
    grader: Grader,
  ) {
    let draws = 0;
    this.#network = new UnreliableClass(
      () => createHash('sha256').update(`${seed} ${draws++}`).digest().readUInt32BE() / 2 ** 32,
    );
    this.#instructor = new Instructor(() => this.#network.instructor, grader);
  }

  async play(): Promise<void> {
    const network = this.#network;
    try {
      await network.instructor.saveEntry(ROSTER, JSON.stringify(LISTED));
      await this.#handOut(Object.fromEntries(LABS.map((lab) => [lab, 'first'])));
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
      [2, () => this.#changeCourse(LABS)],
      [1, () => this.#changeCourse([this.#pick(LABS)])],
      [2, () => this.#export()],
    ];
    await this.#pick(weighted.flatMap(([weight, action]) => Array.from({ length: weight }, () => action)))();
  }

  async #work({ browsers, work }: Student, lab = this.#pick(Object.keys(this.#plan))): Promise<number> {
    const version = defined(this.#latest[lab]);
    const browser = defined(browsers[0]);
    // A real engine brings the work of an earlier version along.
    await browser.computer.open(lab, version);
    work.push({ lab, version, met: browser.computer.met() });
    const met = await browser.work(lab, this.#network.random() < 0.2, version);
    work.push({ lab, version, met });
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
    await next.computer.open(lab, this.#latest[lab]);
    expect(next.computer.met(), `seed ${this.seed}: goals met at a new computer`).toBe(met);
  }

  /** Edits a lab, or opens another course. The page repeats each request until the server has it. */
  async #changeCourse(labs: readonly string[]): Promise<void> {
    const network = this.#network;
    const plan = Object.fromEntries(
      labs.map((lab) => [lab, network.random() < 0.5 ? this.#pick(ALL_VERSIONS) : defined(this.#latest[lab])]),
    );
    await this.#handOut(plan);
  }

  async #handOut(plan: Plan): Promise<void> {
    for (const [key, value] of await patiently(() => this.#instructor.changesFor(plan)))
      await patiently(() => this.#network.editor.saveEntry(key, value));
    this.#plan = plan;
    Object.assign(this.#latest, plan);
  }

  /** A grade that is exported at any moment is final, or else it is left out and the row says why. */
  async #export(): Promise<void> {
    const instructor = this.#instructor;
    const [results, entries] = [await instructor.results(), await instructor.entries()];
    const final = await instructor.gradebook(results, entries);
    const early = await instructor.earlyGradebook(results, entries, () => this.#network.random() < 0.3);
    for (const [at, row] of early.rows.entries()) {
      const finalRow = defined(final.rows[at]);
      const [grades, finalGrades] = [gradesIn(early, row), gradesIn(final, finalRow)];
      for (const [lab, rank] of Object.entries(grades)) {
        if (rank === undefined) expect(allNotes(row, early.columns, 'en').join()).toContain('not been graded yet');
        else expect(rank, `seed ${this.seed}: ${lab} in an early export`).toBe(finalGrades[lab]);
      }
      expect([null, finalRow.points], `seed ${this.seed}: total of an early export`).toContain(row.points);
    }
  }

  async #expectEqualGrades(): Promise<void> {
    const instructor = this.#instructor;
    const entries = await instructor.entries();
    const inFiles: Submission[] = [];
    for (const { browsers } of this.#students)
      inFiles.push(
        ...(await submissionsInFile('work.zip', new Blob([(await defined(browsers[0]).computer.saveAll()).slice()]))),
      );
    const withoutMembers = new Map([...entries].filter(([key]) => !key.startsWith(memberKey(''))));
    const live = await instructor.gradebook(await instructor.results(), entries);
    const filed = await instructor.gradebook(inFiles, withoutMembers);

    for (const [source, gradebook] of Object.entries({ server: live, 'work files': filed })) {
      const message = `seed ${this.seed}: grades from the ${source}`;
      expect(
        gradebook.rows.map(({ student }) => student[0].listed),
        message,
      ).toEqual(LISTED);
      for (const [at, { work }] of this.#students.entries()) {
        expect(gradesIn(gradebook, defined(gradebook.rows[at])), message).toEqual(this.#deserved(work));
      }
    }
  }

  /** In each lab, the best that the work earns in the version that it was done in, or in the present one if that starts alike. */
  #deserved(work: readonly Work[]): Record<string, number> {
    const ranks: Record<string, number> = {};
    for (const { lab, version, met } of work) {
      const now = defined(this.#latest[lab]);
      const isComparable = VERSIONS[version].start === VERSIONS[now].start;
      ranks[lab] = Math.max(ranks[lab] ?? 0, rankIn(version, met), isComparable ? rankIn(now, met) : 0);
    }
    return ranks;
  }
}
