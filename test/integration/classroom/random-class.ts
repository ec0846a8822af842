import { createHash } from 'node:crypto';
import { expect } from 'vitest';
import { memberKey, ROSTER } from '../../../src/classroom/gradebook/entries';
import { allNotes, type Gradebook } from '../../../src/classroom/gradebook/gradebook';
import { regradeEntry } from '../../../src/classroom/gradebook/kept-labs';
import { gradeEntries } from '../../../src/classroom/gradebook/member-grades';
import { randomId, requestNumber } from '../../../src/classroom/live/joining';
import { ClassError } from '../../../src/classroom/live/protocol';
import { type Submission, submissionsInFile } from '../../../src/classroom/roster/submissions';
import type { Grader } from '../../../src/cli/grade/graders';
import type { Author } from '../../../src/engine/class/work-results';
import type { Score } from '../../../src/lab/grading/score';
import { Browser } from './browser';
import { type Computer, LABS, VERSIONS, type Version, type Work } from './computer';
import { defined } from './defined';
import { GradingRule } from './grading-rule';
import { Instructor, type Plan } from './instructor';
import { InjectedFault, UnreliableClass } from './unreliable-class';
import { expectViewsAgree, gradesIn, type RowGrades } from './views';

const LISTED = ['31', '32'].map((id) => ({ name: '김민수', id, email: '' }));
const STEPS = 40;
const ALL_VERSIONS = Object.keys(VERSIONS) as Version[];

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

const percentOf = (grade?: Score) => (grade ? (100 * grade.points) / grade.of : 0);

async function patiently<Answer>(ask: () => Promise<Answer>): Promise<Answer> {
  for (;;) {
    const answer = await ask().catch(tolerate);
    if (answer !== undefined) return answer;
  }
}

/** Two namesakes work through a random series of faults, while their instructor edits, regrades and exports. Their grades must follow the rule. */
export class RandomClass {
  readonly #network: UnreliableClass;
  readonly #students: Student[] = LISTED.map((listed) => ({ listed, browsers: [], work: [] }));
  readonly #instructor: Instructor;
  #plan: Plan = {};
  /** The version in which each lab was last handed out. */
  readonly #latest: Record<string, Version> = {};
  readonly #rules = new Map(LABS.map((lab) => [lab, new GradingRule()]));
  /** Each student's grades at the last export, and the labs that were regraded since. */
  #exported: RowGrades[] = [];
  readonly #regraded = new Set<string>();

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
      for (const student of this.#students) {
        const browser = await this.#sitDown(student);
        await this.#work(student);
        await browser.computer.upgrade();
        await browser.reload();
      }
      for (let step = 0; step < STEPS; step++) await this.#step(this.#pick(this.#students)).catch(tolerate);

      network.isFaulty = false;
      for (const student of this.#students) {
        const { browsers } = student;
        // Work that is unsent when a browser closes waits there until it is opened again.
        for (const browser of browsers) await browser.flush();
        expect(browsers.filter(({ sender }) => !sender.isConfirmed)).toEqual([]);
        await this.#receive(student);
        await defined(browsers[0]).flush();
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
      [2, () => this.#receive(student)],
      [1, () => receiver.offer && receiver.settle(receiver.offer)],
      [2, () => browser.reload()],
      [1, () => this.#network.restart()],
      [2, () => this.#network.deliverDelayed(2)],
      [1, () => this.#sitDown(student).then(() => this.#receive(student))],
      [1, () => defined(student.browsers.reverse()[0]).reload()],
      [2, () => this.#changeCourse(LABS)],
      [1, () => this.#changeCourse([this.#pick(LABS)])],
      [2, () => this.#workWithoutUpdate(student)],
      [1, () => this.#toggleRegrade(this.#pick(LABS))],
      [2, () => this.#export()],
    ];
    await this.#pick(weighted.flatMap(([weight, action]) => Array.from({ length: weight }, () => action)))();
  }

  async #work(
    student: Student,
    lab = this.#pick(Object.keys(this.#plan)),
    version = this.#latest[lab],
  ): Promise<number> {
    const browser = defined(student.browsers[0]);
    // A real engine brings the work of an earlier version along.
    await browser.computer.open(lab, version);
    this.#noteWork(student);
    const met = await browser.work(lab, this.#network.random() < 0.2, version);
    this.#noteWork(student);
    return met;
  }

  /** *Not now*. */
  #workWithoutUpdate(student: Student): Promise<number> {
    const { lab, version } = defined(student.browsers[0]).computer.attempt() ?? {};
    return this.#work(student, lab, version);
  }

  async #receive(student: Student): Promise<void> {
    await defined(student.browsers[0])
      .receive()
      .finally(() => this.#noteWork(student));
  }

  #noteWork({ browsers: [browser], work }: Student): void {
    const attempt = browser?.computer.attempt();
    if (!attempt) return;
    work.push(attempt);
    browser?.sender.noteChange(attempt.key);
  }

  async #toggleRegrade(lab: string): Promise<void> {
    const rule = defined(this.#rules.get(lab));
    rule.isRegraded = !rule.isRegraded;
    this.#regraded.add(lab);
    await patiently(() => this.#network.editor.saveEntry(...regradeEntry(lab, rule.isRegraded)));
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
    await this.#receive(student);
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
    for (const [lab, version] of Object.entries(plan)) this.#rules.get(lab)?.handOut(version);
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
      for (const [lab, grade] of Object.entries(defined(gradesIn(early)[at]))) {
        if (grade === undefined) expect(allNotes(row, early.columns, 'en').join()).toContain('not been graded yet');
        else expect(grade, `seed ${this.seed}: ${lab} in an early export`).toEqual(gradesIn(final)[at]?.[lab]);
      }
      expect([null, finalRow.points], `seed ${this.seed}: total of an early export`).toContain(row.points);
    }
    await this.#expectOneGrade(final, entries);
  }

  /** Every view has the same grades, and one that has fallen was regraded, as its student is told. */
  async #expectOneGrade(gradebook: Gradebook, entries: ReadonlyMap<string, string>): Promise<void> {
    const message = `seed ${this.seed}`;
    expectViewsAgree(gradebook, message);
    for (const entry of gradeEntries(gradebook, entries))
      await patiently(() => this.#network.editor.saveEntry(...entry));

    const rows = gradesIn(gradebook);
    for (const [at, { browsers }] of this.#students.entries()) {
      const { grades: told } = await patiently(() => defined(browsers[0]).receiver.server.report({}));
      expect(told, `${message}: the student's page`).toMatchObject(defined(rows[at]));
      for (const [lab, before] of Object.entries(this.#exported[at] ?? {})) {
        if (percentOf(rows[at]?.[lab]) >= percentOf(before) - 1) continue;
        expect([...this.#regraded], `${message}: a grade fell without a regrade`).toContain(lab);
        expect(told[lab]?.regrade?.from, `${message}: the student's notice`).toEqual(before);
      }
    }
    this.#exported = rows;
    this.#regraded.clear();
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
    const reversed = await instructor.gradebook((await instructor.results()).reverse(), entries);
    await this.#expectOneGrade(live, entries);

    for (const [source, gradebook] of Object.entries({
      server: live,
      'server, in reverse': reversed,
      'work files': filed,
    })) {
      const message = `seed ${this.seed}: grades from the ${source}`;
      expect(
        gradebook.rows.map(({ student }) => student[0].listed),
        message,
      ).toEqual(LISTED);
      for (const [at, { work }] of this.#students.entries()) {
        expect(gradesIn(gradebook)[at], message).toEqual(this.#deserved(work));
      }
    }
  }

  /** It depends on the work alone, so equal work earns equal points. */
  #deserved(work: readonly Work[]): RowGrades {
    const byLab = [...Map.groupBy(work, ({ lab }) => lab)];
    return Object.fromEntries(byLab.map(([lab, own]) => [lab, this.#rules.get(lab)?.grade(own)]));
  }
}
