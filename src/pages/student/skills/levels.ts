import { questionsOf } from '../../../course/contents';
import type { Entry } from '../../../course/schema';
import { SKILLS, type Skill } from '../../../course/skills';
import { activitiesOf } from '../../../course/syllabus/model';
import { SKILLS_WITHOUT_TASKS } from '../../../drills/tasks/code';
import type { Mark } from '../../../engine/persistence/marks';
import { entryOf } from '../../../kernel/records';
import { courseMarkOf } from '../course/lab-mark';
import type { Attempt } from '../drills/attempts';
import { isUnaided } from '../path/items';
import { isLabOf } from '../syllabus/activity-status';
import type { LearnerRecord } from './record';

/** `half` is for whoever has either built or repaired without help. */
export const LEVELS = ['seen', 'guided', 'half', 'unaided', 'diagnosed'] as const;
type Level = (typeof LEVELS)[number];

/** Something that the learner has done, and the level that it shows. */
export type Evidence = { readonly level: Level } & (
  | { readonly kind: 'questions'; readonly chapter: Entry; readonly right: number; readonly of: number }
  | { readonly kind: 'predictions'; readonly right: number; readonly of: number }
  | { readonly kind: 'lab'; readonly lab: string; readonly mark: Mark }
  | { readonly kind: 'drills' | 'tasks'; readonly count: number }
);

export interface Standing {
  readonly skill: Skill;
  /** What the learner has yet to do without help. */
  readonly lacks: { readonly building: boolean; readonly repair: boolean };
  /** The highest level that has evidence, but at most `half` while something is lacking. */
  readonly level: Level | undefined;
  readonly evidence: readonly Evidence[];
}

/** The exam shows no commands, so it has no challenge mode to choose. */
const EXAM = 'mock-exam';

const tally = (answers: readonly boolean[]) => ({ right: answers.filter(Boolean).length, of: answers.length });

function fromChapter(chapter: Entry, { progress }: LearnerRecord): Evidence[] {
  const latest = (id: string) => entryOf(progress.marks, id)?.at(-1) ?? entryOf(progress.cards, id)?.passed;
  const answered = questionsOf(chapter).filter((id) => latest(id) !== undefined);
  if (answered.length === 0) return [];

  // A figure's prediction comes before its explanation, so a wrong one isn't held against the learner.
  const scored = answered.filter((id) => latest(id) || !chapter.explainers.includes(id));
  return [{ kind: 'questions', chapter, level: 'seen', ...tally(scored.map((id) => latest(id) === true)) }];
}

function fromAnswers({ chapters, prediction }: Skill, record: LearnerRecord): Evidence[] {
  const questions = chapters.flatMap((chapter) => fromChapter(chapter, record));
  const predicted = prediction ? record.predictions.flatMap((each) => each[prediction] ?? []) : [];
  if (predicted.length === 0) return questions;

  return [...questions, { kind: 'predictions', level: 'seen', ...tally(predicted) }];
}

function fromLabs(skill: Skill, { marks, syllabus }: LearnerRecord): Evidence[] {
  const tagged = (syllabus ? activitiesOf(syllabus) : []).filter(
    (each) => each.kind === 'lab' && each.skills?.includes(skill.id),
  );
  const isTagged = (lab: string) => tagged.some((activity) => isLabOf(activity, lab));

  return [...new Set([...Object.keys(marks), ...skill.labs])]
    .filter((lab) => skill.labs.includes(lab) || isTagged(lab))
    .flatMap((lab) => {
      const mark = courseMarkOf(marks, lab);
      return mark ? [[lab, mark] as const] : [];
    })
    .filter(([, { done, met }]) => done || met > 0)
    .map(([lab, mark]) => {
      const completed = mark.challenge || lab === EXAM ? 'unaided' : 'guided';
      return { kind: 'lab', lab, mark, level: mark.done ? completed : 'seen' };
    });
}

export const hasTasks = ({ id }: Skill): boolean => !SKILLS_WITHOUT_TASKS.includes(id);

export const hasDrills = ({ topic, causes }: Skill): boolean => topic !== undefined || causes.length > 0;

/**
 * Drills are drawn, and missed causes repeated, by their topic, so they count there too. An exam's repaired fault credits only
 * the skill that names it, if one does.
 */
function isAbout(skill: Skill, { causes, isOfExam, outcome }: Attempt): boolean {
  const isNamedBy = (each: Skill) => causes.some(({ id }) => each.causes.includes(id));
  if (isOfExam && outcome === 'solved' && SKILLS.some(isNamedBy)) return isNamedBy(skill);

  return isNamedBy(skill) || causes.some(({ topic }) => topic === skill.topic);
}

/** An open drill is left out, since its place on the map would give its causes away. */
const drillsOf = (skill: Skill, attempts: readonly Attempt[]): Attempt[] =>
  attempts.filter((attempt) => attempt.outcome !== 'open' && isAbout(skill, attempt));

/** The level that each of a skill's drills shows. One success may be luck, and beginners' drills are too easy for the top. */
function levelsOfDrills(drills: readonly Attempt[]): Level[] {
  const unaided = drills.filter(isUnaided);
  const isProven = unaided.length >= 2 && unaided.some(({ difficulty }) => difficulty !== 'beginner');
  return drills.map((drill) => {
    if (isUnaided(drill)) return isProven ? 'diagnosed' : 'unaided';
    return drill.outcome === 'solved' ? 'guided' : 'seen';
  });
}

const counted = (kind: 'drills' | 'tasks', levels: readonly Level[]): Evidence[] =>
  [...new Set(levels)].map((level) => ({ kind, level, count: levels.filter((each) => each === level).length }));

const fromDrills = (skill: Skill, { attempts }: LearnerRecord) =>
  counted('drills', levelsOfDrills(drillsOf(skill, attempts)));

function fromTasks({ id }: Skill, { tasks = [] }: LearnerRecord): Evidence[] {
  const graded = tasks.filter(({ skill, outcome }) => skill === id && outcome !== 'open');
  const levels = graded.map((task): Level => {
    if (task.outcome === 'failed') return 'seen';
    return task.isHinted ? 'guided' : 'unaided';
  });
  return counted('tasks', levels);
}

function standingOf(skill: Skill, record: LearnerRecord): Standing {
  const evidence = [fromAnswers, fromLabs, fromTasks, fromDrills].flatMap((from) => from(skill, record));
  const highest = LEVELS.findLast((level) => evidence.some((each) => each.level === level));

  const unaided = evidence.filter(({ level }) => heightOf(level) >= heightOf('unaided'));
  const lacks = {
    building: unaided.every(({ kind }) => kind === 'drills'),
    repair: hasDrills(skill) && !unaided.some(({ kind }) => kind === 'drills'),
  };
  const isHalfway = unaided.length > 0 && (lacks.building || lacks.repair);

  return { skill, evidence, lacks, level: isHalfway ? 'half' : highest };
}

/** A lab doesn't record whether its hints were opened, so only a task or a drill can show that there was help. */
export function levelName({ level, evidence, lacks }: Standing) {
  if (level === 'half') return lacks.repair ? 'built' : 'repaired';

  const hadHelp = evidence.some((each) => each.level === 'guided' && each.kind !== 'lab');
  return level === 'guided' && !hadHelp ? 'inLab' : level;
}

export const skillMap = (record: LearnerRecord): Standing[] => SKILLS.map((skill) => standingOf(skill, record));

/** 0 for a skill that hasn't been started. */
export const heightOf = (level: Level | undefined): number => (level ? LEVELS.indexOf(level) + 1 : 0);
