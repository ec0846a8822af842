import { firstReleaseOf } from '../../../engine/sittings/run';
import { asTranslated } from '../../../text/translated';
import { HANDOUT, invitedKey } from '../../gradebook/entries';
import { ClassError, type Member } from '../../live/protocol';
import { type ExamChange, type ExamRules, rulesOf } from '../../sittings/changes';
import type { ExamsOverview } from '../../sittings/overview';
import type { Opening, SittingWork, StudentExam, StudentExams } from '../../sittings/protocol';
import { endOf, isSameVersion, type Sitting, stateOf, versionsOf } from '../../sittings/sitting';
import { sharedBrowsers } from '../browsers';
import type { ClassStore } from '../store';
import { type BuiltInLabs, type CourseExam, examsIn, isPublicPaper, withoutPapers } from './course-exams';
import { Openings } from './openings';
import { drawPaper, paperForReview } from './papers/draw-paper';
import { PaperPool } from './papers/paper-pool';
import { afterChange } from './timing';

/** Raise it when a release withholds more of a course, so that browsers replace the copy that they have. */
const WITHHOLDING_REVISION = 1;

/** Applies the instructor's rules to the exams of the course. Its methods throw ClassError. */
export class Exams {
  readonly #store: ClassStore;
  readonly #builtIn: BuiltInLabs | undefined;
  readonly #openings: Openings;
  #course: { readonly version: number; readonly exams: Promise<CourseExam[]> } | undefined;

  constructor(
    store: ClassStore,
    builtIn?: BuiltInLabs,
    papers = new PaperPool([(order) => drawPaper(order, builtIn)]),
  ) {
    this.#store = store;
    this.#builtIn = builtIn;
    this.#openings = new Openings(store, papers);
  }

  #candidates(): Promise<CourseExam[]> {
    const version = this.#store.entryVersion(HANDOUT);
    if (this.#course?.version !== version)
      this.#course = { version, exams: examsIn(this.#store.entry(HANDOUT), this.#builtIn) };
    return this.#course.exams;
  }

  async #timed(): Promise<CourseExam[]> {
    return (await this.#candidates()).filter((exam) => this.#isTimed(exam));
  }

  #isTimed({ paper, ownMinutes }: CourseExam): boolean {
    return Boolean(ownMinutes ?? this.#rules(paper.id).settings.minutes);
  }

  async ids(): Promise<string[]> {
    return (await this.#timed()).map(({ paper }) => paper.id);
  }

  #rules(lab: string, student?: string): ExamRules {
    return rulesOf(this.#store.examLog.changesTo(lab), student);
  }

  async ofStudent(student: string): Promise<StudentExams> {
    const timed = await this.#timed();
    const now = this.#store.sittings.now();

    const exams = timed.map(({ paper: { id: lab }, title, ownMinutes = 0 }): StudentExam => {
      const rules = this.#rules(lab, student);
      const { minutes = ownMinutes, opensAt, closesAt } = rules.settings;
      const sittings = this.#store.sittings.ofExam(lab, student).map((sitting) => stateOf(sitting, now));
      return {
        lab,
        title,
        minutes: minutes + rules.extraMinutes,
        opensAt,
        closesAt: sittings.length < rules.granted ? undefined : closesAt,
        sittingsAllowed: Math.max(rules.settings.sittings, rules.granted),
        sittings,
        isBegunEarlier: this.#store.examLog.begunEarlier(lab).includes(student),
        refusal: this.#openings.refusal(lab, student, sittings.length + 1),
        needsStartCode: Boolean(rules.settings.startCode),
        areReviewsReleased: this.#mayReview(lab, student),
      };
    });
    return { now, exams };
  }

  /** A review would help with a sitting that is running. */
  #mayReview(lab: string, student?: string): boolean {
    const now = this.#store.sittings.now();
    return (
      this.#rules(lab).areReviewsReleased && this.#store.sittings.ofExam(lab, student).every((each) => endOf(each, now))
    );
  }

  /** The exams that a browser may not practise while it is signed out, and so could be any student's. */
  async reserved(): Promise<string[]> {
    return (await this.ids()).filter((lab) => !this.#mayReview(lab));
  }

  async review(sitting: Sitting): Promise<SittingWork> {
    if (!this.#mayReview(sitting.lab, sitting.student)) throw new ClassError('not-released');

    const work = this.#store.sittings.work(sitting);
    return { ...work, paper: await paperForReview({ ...work, begunIn: firstReleaseOf(work) }) };
  }

  /** Settings decide which labs are exams, and so which of them the course shows. */
  get handoutVersion(): number {
    const version = this.#store.entryVersion(HANDOUT);
    const settings = this.#store.examLog.all().filter(({ action }) => action.kind === 'settings');
    return version && version + settings.length + WITHHOLDING_REVISION;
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
    return (await this.ids()).includes(lab) || this.#store.sittings.ofExam(lab).length > 0;
  }

  async open(member: Member, opening: Opening): Promise<SittingWork> {
    const exam = (await this.#timed()).find(({ paper }) => paper.id === opening.lab);
    return this.#openings.open(member, opening, exam);
  }

  /** Has a paper drawn for everybody who can still begin. Call it every few seconds. */
  async drawAhead(): Promise<void> {
    this.#openings.drawAhead(await this.#timed());
  }

  async overview(): Promise<ExamsOverview> {
    const candidates = new Map((await this.#candidates()).map((exam) => [exam.paper.id, exam]));
    const { sittings, examLog, heldResults } = this.#store;
    const labs = new Set([...candidates.keys(), ...sittings.all().map(({ lab }) => lab)]);

    const people = {
      uninvited: this.#store.members().flatMap(({ id }) => (this.#store.entry(invitedKey(id)) ? [] : id)),
      sharedBrowsers: sharedBrowsers(this.#store),
    };

    const exams = [...labs].map((lab) => {
      const exam = candidates.get(lab);
      return {
        lab,
        title: exam?.title ?? asTranslated(lab),
        isInCourse: exam !== undefined,
        ownMinutes: exam?.ownMinutes,
        changes: examLog.changesTo(lab),
        sittings: sittings.ofExam(lab),
        held: heldResults.list(lab),
        begunEarlier: examLog.begunEarlier(lab),
        isPublic: exam && isPublicPaper(exam.paper),
        papers: exam && this.#isTimed(exam) ? this.#openings.progressOf(exam) : undefined,
        ...people,
      };
    });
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
    const own = sittings.ofExam(lab);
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
    const sittings = this.#store.sittings.ofExam(lab, student);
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
