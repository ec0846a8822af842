import { captures, unique } from '../patterns';
import type { Source } from './source';

const ROLE = '(?:(?:start|stop|promote|demote|[Pp]romoted|[Uu]npromoted|[Mm]aster|[Ss]lave) )?';
const ID = '([A-Za-z][\\w.-]*)';
const REFERENCES = [
  `resource (?:meta|update|move\\S*|ban|clear|disable|enable|manage|unmanage|restart|cleanup|clone|utilization|delete|op (?:add|remove|delete)) ${ID}`,
  `constraint location ${ID} (?:prefers|avoids|rule)`,
  `constraint (?:colocation add|order) ${ROLE}${ID} (?:with|then)`,
  `constraint [^;&]* (?:with|then) ${ROLE}${ID}`,
  'resource group add \\S+((?: [A-Za-z][\\w.-]*)+)',
].map((pattern) => new RegExp(pattern, 'g'));

/** The ids that commands use, and none creates. */
export function foreignResources({ commands, created }: Source): string[] {
  const own = [
    ...created.map(({ id }) => id),
    ...captures(
      commands,
      /(?:group(?: add)?|\bms|(?<=; )clone|tag create|bundle create|(?:clone|promotable) \S+)[ =]([\w.-]+)/g,
    ),
  ];
  const used = REFERENCES.flatMap((pattern) => captures(commands, pattern)).flatMap((list) => list.trim().split(' '));
  return unique(used.map((id) => id.replace(/-clone$/, ''))).filter((id) => !own.includes(id));
}
