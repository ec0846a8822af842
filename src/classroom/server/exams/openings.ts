import { firstReleaseOf } from '../../../engine/sittings/run';
import { RELEASE } from '../../../kernel/release';
import type { LabFiles } from '../../../lab/format/files';
import { invitedKey, ROSTER } from '../../gradebook/entries';
import { ClassError, type Member } from '../../live/protocol';
import { rulesOf } from '../../sittings/changes';
import type { DrawingProgress } from '../../sittings/overview';
import type { Opening, SittingWork, StartRefusal } from '../../sittings/protocol';
import { endOf, type Sitting } from '../../sittings/sitting';
import type { Statement } from '../class-file';
import { randomCode } from '../codes';
import type { ClassStore } from '../store';
import { withOpenedBranch } from './branching';
import type { CourseExam } from './course-exams';
import { nextPapers } from './papers/next-papers';
import { type PaperPool, paperDigest } from './papers/paper-pool';
import { ADD_PAPER } from './sitting-store';
import { StartCodes } from './start-codes';
import { deadlineOf, startRefusal } from './timing';

/** A request waits this long for its paper. The page then asks again. */
const PATIENCE_MS = 20_000;
/** A student takes the first paper that is ready among so many. */
const LOOKAHEAD = 16;

/** Begins and continues sittings, and has their papers ready. Its methods throw ClassError. */
export class Openings {
  readonly #store: ClassStore;
  readonly #pool: PaperPool;
  readonly #startCodes = new StartCodes();

  constructor(store: ClassStore, pool: PaperPool) {
    this.#store = store;
    this.#pool = pool;
  }

  /** Why a student can't begin sitting `number` now. */
  refusal(lab: string, student: string, number: number): StartRefusal | undefined {
    const store = this.#store;
    const rules = rulesOf(store.examLog.changesTo(lab), student);
    const maySit = !rules.settings.needsApproval || rules.isApproved || store.entry(invitedKey(student));
    return startRefusal(rules, number, store.sittings.now()) ?? (maySit ? undefined : 'needs-approval');
  }

  /** A sitting is stored only once its paper is ready, so waiting costs the student no time. */
  async open(member: Member, opening: Opening, exam: CourseExam | undefined): Promise<SittingWork> {
    const { sittings } = this.#store;
    const giveUpAt = performance.now() + PATIENCE_MS;

    // During a wait, the rules may change, and another student may take the paper.
    for (;;) {
      sittings.flush();
      const now = sittings.now();
      const known = sittings.ofExam(opening.lab, member.id).find(({ number }) => number === opening.number);
      const { sitting, paper } = known
        ? { sitting: known, paper: sittings.paperOf(known) }
        : this.#begin(member, opening, exam, now);
      if (endOf(sitting, now)) throw new ClassError('ended');

      const order = { paper, seed: sitting.seed, begunIn: known && firstReleaseOf(sittings.work(known)) };
      const files = sitting.isSealed ? this.#pool.get(order) : undefined;
      if (sitting.isSealed && !files) {
        await this.#pool.waitFor(order, giveUpAt - performance.now());
        continue;
      }

      const statements: Statement[] = known ? [] : [[ADD_PAPER, sitting.paper, JSON.stringify(paper)]];
      if (!sitting.branches.some(({ id }) => id === opening.branch))
        sittings.save([withOpenedBranch(sitting, opening, now)], statements);

      const work = sittings.work(sittings.get(sitting.id), { branch: opening.branch, length: Number.MAX_SAFE_INTEGER });
      return files ? sealedWork(work, files) : work;
    }
  }

  #begin({ id: student, name }: Member, opening: Opening, exam: CourseExam | undefined, now: number) {
    if (!exam) throw new ClassError('missing');

    const { lab, number, startCode = '' } = opening;
    const earlier = this.#store.sittings.ofExam(lab, student);
    if (number !== earlier.length + 1 || !earlier.every((each) => endOf(each, now))) throw new ClassError('outdated');

    const refusal = this.refusal(lab, student, number);
    if (refusal) throw new ClassError(refusal);

    const rules = rulesOf(this.#store.examLog.changesTo(lab), student);
    if (rules.settings.startCode) this.#startCodes.check(student, startCode, rules.settings.startCode, now);

    const { orders } = nextPapers(this.#store, this.#pool, exam.paper, LOOKAHEAD);
    const order = orders.find((each) => this.#pool.has(each)) ?? orders[0];
    if (!order) throw new ClassError('no-paper');

    const sitting: Sitting = {
      id: randomCode(16),
      student,
      name,
      lab,
      number,
      paper: paperDigest(exam.paper),
      seed: order.seed,
      isSealed: true,
      release: RELEASE,
      startedAt: now,
      deadline: deadlineOf({ startedAt: now, number }, rules, exam.ownMinutes),
      branches: [],
      inputBytes: 0,
    };
    return { sitting, paper: exam.paper };
  }

  /** The exam that opens first is drawn first. */
  drawAhead(exams: readonly CourseExam[]): void {
    const { sittings, examLog } = this.#store;
    const now = sittings.now();
    const opensAt = ({ paper }: CourseExam) => {
      const { settings } = rulesOf(examLog.changesTo(paper.id));
      return settings.isHeld ? now : (settings.opensAt ?? 0);
    };

    const orders = exams
      .toSorted((a, b) => opensAt(a) - opensAt(b))
      .flatMap(({ paper }) => nextPapers(this.#store, this.#pool, paper, this.#countExpected(paper.id)).orders);
    this.#pool.plan(
      orders,
      sittings.all().filter((sitting) => !endOf(sitting, now)),
    );
  }

  progressOf({ paper }: CourseExam): DrawingProgress {
    const of = this.#countExpected(paper.id);
    const { orders, failure } = nextPapers(this.#store, this.#pool, paper, of);
    return { ready: orders.filter((order) => this.#pool.has(order)).length, of, failure };
  }

  /** How many students can still begin a sitting, including those on the roster who have yet to join. */
  #countExpected(lab: string): number {
    const store = this.#store;
    const changes = store.examLog.changesTo(lab);
    const latest = new Map(store.sittings.ofExam(lab).map(({ student, number }) => [student, number]));
    const mayBegin = (student = '') => {
      const refusal = startRefusal(rulesOf(changes, student), (latest.get(student) ?? 0) + 1, store.sittings.now());
      return refusal === undefined || refusal === 'not-open';
    };

    const members = store.members();
    const unjoined = Math.max(0, JSON.parse(store.entry(ROSTER) || '[]').length - members.length);
    return members.filter(({ id }) => mayBegin(id)).length + (mayBegin() ? unjoined : 0);
  }
}

function sealedWork({ now, sitting, paper: { id, tools }, entries }: SittingWork, files: LabFiles): SittingWork {
  return { now, sitting, paper: { id, revision: 'sealed', tools, files }, seed: 0, entries };
}
