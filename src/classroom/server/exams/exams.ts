import { randomInt } from 'node:crypto';
import { asTranslated } from '../../../text/translated';
import { HANDOUT } from '../../gradebook/entries';
import { ClassError, type Member } from '../../live/protocol';
import { type ExamChange, type ExamRules, rulesOf } from '../../sittings/changes';
import type { ExamsOverview } from '../../sittings/overview';
import type { Opening, SittingWork, StudentExam, StudentExams } from '../../sittings/protocol';
import { endOf, isSameVersion, type Sitting, stateOf, versionsOf } from '../../sittings/sitting';
import type { Statement } from '../atomic-database';
import { digestOf, randomCode } from '../codes';
import type { ClassStore } from '../store';
import { withOpenedBranch } from './branching';
import { type BuiltInLabs, type CourseExam, examsIn, withoutPapers } from './course-exams';
import { ADD_PAPER } from './sitting-store';
import { afterChange, deadlineOf, startRefusal } from './timing';

/** Applies the instructor's rules to the exams of the course. Its methods throw ClassError. */
export class Exams {
  readonly #store: ClassStore;
  readonly #builtIn: BuiltInLabs | undefined;
  #course: { readonly version: number; readonly exams: Promise<CourseExam[]> } | undefined;

  constructor(store: ClassStore, builtIn?: BuiltInLabs) {
    this.#store = store;
    this.#builtIn = builtIn;
  }

  #candidates(): Promise<CourseExam[]> {
    const version = this.#store.entryVersion(HANDOUT);
    if (this.#course?.version !== version)
      this.#course = { version, exams: examsIn(this.#store.entry(HANDOUT), this.#builtIn) };
    return this.#course.exams;
  }

  async #timed(): Promise<CourseExam[]> {
    return (await this.#candidates()).filter(
      ({ paper, ownMinutes }) => ownMinutes ?? this.#rules(paper.id).settings.minutes,
    );
  }

  async ids(): Promise<string[]> {
    return (await this.#timed()).map(({ paper }) => paper.id);
  }

  #rules(lab: string, student?: string): ExamRules {
    return rulesOf(this.#store.examLog.changesTo(lab), student);
  }

  #sittings(lab: string, student?: string): Sitting[] {
    return this.#store.sittings
      .all()
      .filter((each) => each.lab === lab && (!student || each.student === student))
      .sort((a, b) => a.number - b.number);
  }

  async ofStudent(student: string): Promise<StudentExams> {
    const timed = await this.#timed();
    const now = this.#store.sittings.now();

    const exams = timed.map(({ paper: { id: lab }, title, ownMinutes = 0 }): StudentExam => {
      const rules = this.#rules(lab, student);
      const { minutes = ownMinutes, opensAt, closesAt } = rules.settings;
      const sittings = this.#sittings(lab, student).map((sitting) => stateOf(sitting, now));
      return {
        lab,
        title,
        minutes: minutes + rules.extraMinutes,
        opensAt,
        closesAt: sittings.length < rules.granted ? undefined : closesAt,
        sittingsAllowed: Math.max(rules.settings.sittings, rules.granted),
        sittings,
        isBegunEarlier: this.#store.examLog.begunEarlier(lab).includes(student),
        refusal: startRefusal(rules, sittings.length + 1, now),
        areReviewsReleased: this.#mayReview(lab, student),
      };
    });
    return { now, exams };
  }

  /** A review would help with a sitting that is running. */
  #mayReview(lab: string, student?: string): boolean {
    const now = this.#store.sittings.now();
    return this.#rules(lab).areReviewsReleased && this.#sittings(lab, student).every((each) => endOf(each, now));
  }

  /** The exams that a browser may not practise while it is signed out, and so could be any student's. */
  async reserved(): Promise<string[]> {
    return (await this.ids()).filter((lab) => !this.#mayReview(lab));
  }

  review(sitting: Sitting): SittingWork {
    if (!this.#mayReview(sitting.lab, sitting.student)) throw new ClassError('not-released');
    return this.#store.sittings.work(sitting);
  }

  /** Settings decide which labs are exams, and so which of them the course shows. */
  get handoutVersion(): number {
    const version = this.#store.entryVersion(HANDOUT);
    return version && version + this.#store.examLog.all().filter(({ action }) => action.kind === 'settings').length;
  }

  /** The course as this student may have it. A paper comes only with its sitting. */
  async handout(student: string): Promise<string> {
    const handout = this.#store.entry(HANDOUT);
    const unseen = (await this.#timed()).filter(
      ({ paper }) => !this.#store.examLog.begunEarlier(paper.id).includes(student),
    );
    return withoutPapers(handout, unseen);
  }

  /** Taking an exam out of the course doesn't let untimed results in. */
  async isExam(lab: string): Promise<boolean> {
    return (await this.ids()).includes(lab) || this.#sittings(lab).length > 0;
  }

  async open(member: Member, opening: Opening): Promise<SittingWork> {
    const exam = (await this.#timed()).find(({ paper }) => paper.id === opening.lab);
    const { sittings } = this.#store;
    sittings.flush();

    const now = sittings.now();
    const known = this.#sittings(opening.lab, member.id).find(({ number }) => number === opening.number);
    const { sitting, statements } = known
      ? { sitting: known, statements: [] }
      : this.#begin(member, opening, exam, now);
    if (endOf(sitting, now)) throw new ClassError('ended');

    if (!sitting.branches.some(({ id }) => id === opening.branch))
      sittings.save([withOpenedBranch(sitting, opening, now)], statements);
    return sittings.work(sittings.get(sitting.id), { branch: opening.branch, length: Number.MAX_SAFE_INTEGER });
  }

  #begin({ id: student, name }: Member, { lab, number }: Opening, exam: CourseExam | undefined, now: number) {
    if (!exam) throw new ClassError('missing');

    const earlier = this.#sittings(lab, student);
    if (number !== earlier.length + 1 || !earlier.every((each) => endOf(each, now))) throw new ClassError('outdated');

    const rules = this.#rules(lab, student);
    const refusal = startRefusal(rules, number, now);
    if (refusal) throw new ClassError(refusal);

    const paper = JSON.stringify(exam.paper);
    const sitting: Sitting = {
      id: randomCode(16),
      student,
      name,
      lab,
      number,
      paper: digestOf(paper).toString('hex'),
      seed: randomInt(2 ** 31),
      startedAt: now,
      deadline: deadlineOf({ startedAt: now, number }, rules, exam.ownMinutes),
      branches: [],
      inputBytes: 0,
    };
    const statements: Statement[] = [[ADD_PAPER, sitting.paper, paper]];
    return { sitting, statements };
  }

  async overview(): Promise<ExamsOverview> {
    const candidates = new Map((await this.#candidates()).map((exam) => [exam.paper.id, exam]));
    const { sittings, examLog, heldResults } = this.#store;
    const labs = new Set([...candidates.keys(), ...sittings.all().map(({ lab }) => lab)]);

    const exams = [...labs].map((lab) => ({
      lab,
      title: candidates.get(lab)?.title ?? asTranslated(lab),
      isInCourse: candidates.has(lab),
      ownMinutes: candidates.get(lab)?.ownMinutes,
      changes: examLog.changesTo(lab),
      sittings: this.#sittings(lab),
      held: heldResults.list(lab),
      begunEarlier: examLog.begunEarlier(lab),
    }));
    return { now: sittings.now(), exams };
  }

  /** A repeated change does nothing. */
  async change(request: ExamChange): Promise<void> {
    const { lab, action } = request;
    const exam = (await this.#candidates()).find(({ paper }) => paper.id === lab);
    const { sittings, examLog, heldResults } = this.#store;
    if (examLog.has(request.id)) return;

    sittings.flush();
    this.#validate(request, exam);

    const change = { ...request, at: sittings.now() };
    const own = this.#sittings(lab);
    const earlierChanges = examLog.changesTo(lab);
    const changed = own.flatMap((sitting) => {
      const isLatest = own.findLast(({ student }) => student === sitting.student) === sitting;
      const after = afterChange(sitting, change, { earlierChanges, isLatest, ownMinutes: exam?.ownMinutes });
      return after === sitting ? [] : after;
    });
    const accepted = action.kind === 'accept-results' ? heldResults.acceptance(action.student, lab) : [];
    const counted =
      action.kind === 'count'
        ? changed.flatMap(versionsOf).find((version) => isSameVersion(version, action))
        : undefined;
    sittings.save(changed, [examLog.addition({ ...change, countsLateInput: counted?.isLate }), ...accepted]);
  }

  #validate({ lab, action }: ExamChange, exam: CourseExam | undefined): void {
    const student = 'student' in action ? action.student : undefined;
    const sittings = this.#sittings(lab, student);
    const isMember = student === undefined || this.#store.members().some(({ id }) => id === student);
    if (sittings.length === 0 && !(exam && isMember)) throw new ClassError('missing');

    if (
      (action.kind === 'reopen' || action.kind === 'count') &&
      !sittings.some(({ number }) => number === action.number)
    )
      throw new ClassError('missing');
    if (action.kind === 'allow-sitting' && action.number !== sittings.length + 1) throw new ClassError('outdated');

    // Once somebody has sat it, an exam stays one.
    if (action.kind === 'settings' && sittings.length > 0 && !(exam && (action.settings.minutes ?? exam.ownMinutes)))
      throw new ClassError('outdated');
  }
}
