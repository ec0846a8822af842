import type { Skill } from '../../../course/skills';
import { useMessages } from '../../messages';
import { catalogueMessages } from '../catalogue/messages';
import { useAttempts } from '../drills/attempts';
import { openDrillAmong, openNewDrill } from '../drills/open-drill';
import { skillMessages } from './messages';
import { nextDifficulty } from './session-plan';

/** Starts a drill that counts towards a skill. */
export function SkillDrill({ skill, className }: { skill: Skill; className: string }) {
  const t = useMessages(skillMessages);
  const names = useMessages(catalogueMessages).difficulty;
  const difficulty = useAttempts(({ attempts }) => nextDifficulty(skill, attempts));
  const { topic, causes } = skill;
  const open = () => (topic ? openNewDrill({ topic, difficulty }) : openDrillAmong(causes, difficulty));
  return (
    <button type="button" className={className} onClick={() => void open()}>
      {t.drill(names[difficulty])}
    </button>
  );
}
