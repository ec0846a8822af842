import type { GoalFile } from '../schema';
import { selectorName } from '../selector-name';

/** Spells out `neverStops`. Like `keeps`, it makes the goal a guard. */
export function withGuard({ neverStops, ...goal }: GoalFile): GoalFile {
  if (neverStops === undefined) return goal.keeps ? { ...goal, guard: true } : goal;

  const selector = JSON.stringify(neverStops);
  const otherwise = {
    ko: `${selectorName(neverStops)} 리소스가 중지되었거나 클라이언트에 응답하지 않았습니다.`,
    en: `${selectorName(neverStops)} was stopped, or didn't answer its clients.`,
  };
  // Stored worlds record a breach under the condition's text, so these must stay as they are.
  const conditions = [`runs(${selector}) != '' && serves(${selector})`, `!refusesClient(${selector})`];

  return {
    ...goal,
    guard: true,
    checks: [...(goal.checks ?? []), ...conditions.map((always) => ({ always, otherwise }))],
  };
}
