/** What later releases of pcs accept and 0.11.5 doesn't. Guides use it, and the real error reads like that of a typo. */
import { notSimulated } from '../../../kernel/support';

/** A pattern for the arguments, joined by tabs; the name of the syntax; and what does the same in 0.11.5. */
type Syntax = readonly [pattern: RegExp, what: string, alternative?: string];

/** In `source`, a space stands for the gap between two arguments, and `~` for a space within one. */
const words = (source: string) => new RegExp(`${source.replaceAll(' ', '\t').replaceAll('~', ' ')}(\t|$)`);

const LATER: readonly Syntax[] = [
  [words('^(?=.*--future).* (group|after|before)'), '--future group NAME', '--group NAME, --after ID, --before ID'],
  [words('(^| )--future'), '--future', 'the command without it, and clone options without "meta"'],
  [words('(^| )--yes'), '--yes', '--force'],
  [words('(^| )--no-stop'), '--no-stop', '--force'],
  [words('(^| )--show-secrets'), '--show-secrets'],
  [words('^(resource|stonith) (delete|remove)( [^-][^\t]*){2,}'), 'deleting several resources', 'one command for each'],
  [words('^status wait'), 'status wait', 'crm_resource --wait'],
  [words('^status query'), 'status query', 'crm_resource --locate -r ID'],
  [words('^property describe'), 'property describe', 'pcs property config --all'],
  [words('^property defaults'), 'property defaults', 'pcs property config --defaults'],
  [words('^cluster (rename|node rename-(cib|corosync))'), 'renaming a cluster or a node'],
  [words('^booth ticket (cleanup|standby|unstandby)'), 'this booth ticket command', 'crm_ticket'],
  [words('^(resource|stonith) description'), 'description'],
  [words('^constraint location add( [^\t]+){3} score=[^\t]*'), 'score=SCORE', 'the score alone'],
  [words('^stonith level add .* id=[^\t]*'), 'the id of a fencing level'],
  [
    words(
      '^(constraint|resource|stonith) (.* )?rule( [\\w-]+=[^\t]*)* ([^\t]+~(eq|ne|[lg]te?|in_range)|(not_)?defined)~[^\t]+',
    ),
    'a rule in one argument',
    'the rule without quotes',
  ],
];

/** These get an error of one line, which a script may compare. Only a person at a terminal is told more. */
const LATER_AT_TERMINAL: readonly Syntax[] = [
  [words('^(resource|stonith) create( [^\t]+){2,} group [^\t=]+'), 'group NAME', '--group NAME'],
  [
    words(
      '^(constraint|property|tag|alert|node|stonith level|(resource|stonith)( op)? defaults)( .*)? --output-format(=\\w+)?',
    ),
    '--output-format for this command',
    'pcs cluster cib',
  ],
];

/** The line to add to the error of a call that has the syntax of a later pcs. */
export function laterSyntaxNote(args: readonly string[], isTerminal: boolean): string | undefined {
  const line = args.filter((word, at) => word !== '-f' && args[at - 1] !== '-f').join('\t');
  const [, what, alternative] =
    [...LATER, ...(isTerminal ? LATER_AT_TERMINAL : [])].find(([pattern]) => pattern.test(line)) ?? [];
  return what && `Note: ${notSimulated(`${what}, which needs a later pcs than 0.11.5,`, alternative)}`;
}
