import { nearName } from '../../../analysis/diagnosis/near-names';
import { resolveHost } from '../../../network/resolve';
import { commandsOf, pcsSubcommands } from '../../../programs/cluster/pcs/completion';
import { EARLIER_SYNTAX } from '../../../programs/cluster/pcs/profile/earlier';
import { loadProfile } from '../../../programs/cluster/pcs/profile/profile';
import { matchesIn, rewriteLine, type SyntaxRule } from '../../../programs/cluster/pcs/profile/rewrite';
import type { Attempt, Finding, Recognisers } from './attempt';

const USAGE = /^Usage: pcs/m;

const ROLE = '(?:Promoted|Unpromoted|Master|Slave|Started|Stopped)';
const SCORE = String.raw`[+-]?(?:\d+|INFINITY)`;
/** One side of a colocation: a resource, with or without a role. */
const SIDE = String.raw`(?:${ROLE} )?(?!(?:with|${ROLE}|${SCORE})(?: |$))[a-z_][\w.-]*`;
const COLOCATION_OPTIONS = String.raw`(?: ${SCORE})?(?: [\w-]+=\S+| --\S+)*`;

/** Recognises a line that got the error and has the form of one of the rules. */
const rewriting =
  (error: RegExp, ...rules: SyntaxRule[]) =>
  ({ line, output }: Attempt): Finding | undefined => {
    if (!error.test(output) || matchesIn(line, rules).length === 0) return;

    const fix = rewriteLine(line, rules);
    return { subjects: [], fix: fix === line ? undefined : fix };
  };

/** The one command that ends in the verb and has most of the words of `context`. */
function commandWith(verb: string, context: readonly string[], commands: readonly string[]): string | undefined {
  const candidates = [...new Set(commands)].filter((command) => command.endsWith(` ${verb}`));
  const score = (command: string) => command.split(' ').filter((word) => context.includes(word)).length;

  const highest = Math.max(...candidates.map(score));
  const best = candidates.filter((command) => score(command) === highest);
  return best.length === 1 && (highest > 0 || context.length === 0) ? best[0] : undefined;
}

export const PCS_SYNTAX = {
  'start-stop': rewriting(
    USAGE,
    { pattern: /^pcs (resource|stonith) start /, rewrite: 'pcs $1 enable ' },
    { pattern: /^pcs (resource|stonith) stop /, rewrite: 'pcs $1 disable ' },
  ),

  'ticket-list': rewriting(USAGE, {
    pattern: /^pcs booth (ticket (list|show|status)|list)$/,
    rewrite: 'pcs booth status',
  }),

  'ticket-rule': rewriting(/^Error: .*rule/m, {
    pattern: /^pcs constraint location (\S+) rule (?:score=\S+ )?ticket[ =](\S+)$/,
    rewrite: 'pcs constraint ticket add $2 $1',
  }),

  'colocation-with': rewriting(USAGE, {
    pattern: new RegExp(`^(pcs constraint colocation add ${SIDE}) (${SIDE}${COLOCATION_OPTIONS})$`, 'i'),
    rewrite: '$1 with $2',
  }),

  'old-pcs'(attempt) {
    const finding = rewriting(/^Usage: pcs|^Error: /m, ...EARLIER_SYNTAX)(attempt);
    if (!finding) return;

    // A correction with a caveat is left to the syntax note, which can tell it.
    const rules = matchesIn(attempt.line, EARLIER_SYNTAX).map(({ rule }) => rule);
    const fix = rules.some(({ caveat }) => caveat) ? undefined : finding.fix;
    return { subjects: rules.map(({ syntax }) => syntax), fix };
  },

  'operation-order': rewriting(/op settings must be defined on the base resource/, {
    pattern: /( (?:group|clone|promotable)(?: \S+)*?)( op .*)$/,
    rewrite: '$2$1',
  }),

  async 'piped-alternatives'({ world, line, output }) {
    const [, section, other] = /^pcs ((?:[\w-]+ )+)[\w-]+ *\| *([\w-]+)$/.exec(line.trim()) ?? [];
    if (!section || !other || !output.includes(`${other}: command not found`)) return;

    const screens = await (await loadProfile(world.tools)).help.screens();
    if (!pcsSubcommands(screens, section.trim().split(' '))?.includes(other)) return;

    return { subjects: [`| ${other}`], fix: `pcs ${section}${other}` };
  },

  async 'pcs-command'(attempt) {
    const { world, machine, line, output } = attempt;
    if (!USAGE.test(output)) return;

    // Below `constraint`, ids may stand where subcommands do.
    const words = attempt.typed(/^pcs (?!constraint |-)(.+)/)[1]?.split(' ') ?? [];
    const screens = await (await loadProfile(world.tools)).help.screens();
    const at = words.findIndex((word, index) => !pcsSubcommands(screens, words.slice(0, index))?.includes(word));
    const section = words.slice(0, at);
    const [verb, operand = ''] = words.slice(at);
    const choices = pcsSubcommands(screens, section);
    if (at < 0 || !verb || !choices) return;

    const isHost = operand.includes('.') || (operand !== '' && resolveHost(world, machine.name, operand).length > 0);
    const commands = commandsOf(screens);
    const moved = commandWith(verb, section, commands) ?? (isHost ? commandWith(verb, ['node'], commands) : undefined);
    const near = nearName(verb, choices);
    const meant = moved ?? (near && [...section, near].join(' '));
    if (!meant) return;

    const wrong = ['pcs', ...section, verb].join(' ');
    const fix = rewriteLine(line, [{ pattern: /^pcs /, rewrite: (call) => call.replace(wrong, `pcs ${meant}`) }]);
    return { subjects: [`${wrong} → pcs ${meant}`], fix };
  },
} satisfies Recognisers;
