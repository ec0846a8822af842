import type { Skill } from '../../../course/skills';
import { DIFFICULTIES, type Difficulty } from '../../../drills/topics';
import { reviewQueue } from '../course/statistics';
import type { Attempt } from '../drills/attempts';
import { drillsOf, hasDrills, heightOf, levelsOfDrills, type Standing, skillMap } from './levels';
import type { LearnerRecord } from './record';

/** About a minute each, which leaves the rest of ten minutes for the drill. */
const QUESTIONS_MAX = 4;

export const dueQuestions = ({ progress }: LearnerRecord, now: number) =>
  reviewQueue(progress)
    .filter(({ due }) => due <= now)
    .slice(0, QUESTIONS_MAX);

/**
 * The weakest of the skills that the learner has met and that have drills. A skill counts for no more than its latest drill
 * showed. Between equals, the one that was drilled longest ago comes first, and then the one with more wrong answers.
 */
export function weakestSkill(record: LearnerRecord): Skill {
  const standings = skillMap(record).filter(({ skill }) => hasDrills(skill));
  const started = standings.filter(({ level }) => level);
  const ranked = started
    .map(({ skill, level, evidence }) => {
      const drills = drillsOf(skill, record.attempts);
      const last = drills.at(-1);
      return {
        skill,
        height: heightOf(levelsOfDrills(drills).at(-1) ?? level),
        drilled: last ? record.attempts.indexOf(last) : -1,
        wrong: evidence.reduce((sum, each) => sum + ('right' in each ? each.of - each.right : 0), 0),
      };
    })
    .sort((a, b) => a.height - b.height || a.drilled - b.drilled || b.wrong - a.wrong);
  return (ranked[0] ?? (standings[0] as Standing)).skill;
}

/** It rises after a drill that was solved without hints, and falls after one that was given up. */
export function nextDifficulty(skill: Skill, attempts: readonly Attempt[]): Difficulty {
  const last = drillsOf(skill, attempts).at(-1);
  if (!last) return 'beginner';
  const step = last.outcome === 'solved' ? Number(!last.isHinted) : -1;
  return DIFFICULTIES[DIFFICULTIES.indexOf(last.difficulty) + step] ?? last.difficulty;
}
