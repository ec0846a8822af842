/** Tells the commands that an exercise only mentions from those that its reader types. */
import { capitalPlaceholders } from './capital-placeholders';
import { forbidsLast, forbidsNext } from './prohibitions';

/**
 * `inline`: in a sentence or a table, although the exercise has its steps in blocks. `pattern`: with placeholders. `elsewhere`: for another
 * distribution or an older pcs, beside the command for this one.
 */
export type Aside = 'forbidden' | 'conditional' | 'cleanup' | 'inline' | 'pattern' | 'elsewhere';

const SENTENCE_END = /[.!?;](?:\s|$)|\||\n\s*(?:\n|[-*] |\d+\. )/;
const NOT_BEFORE = /(?:\b(?:never|not|avoid|instead of|rather than)|n['’]t)\b(?! forget)(?:\s+[^\s,:]+){0,5}\s*$/i;
const NOT_AFTER =
  /^ (?:(?:is|are) (?:forbidden|not allowed)|must (?:not|never))|^[^,]{0,30}(?:(?<!잊)지 (?:마|말|않)|면 안|금지)/;
const CONDITION =
  /^\W*(?:if|in case|should (?:you|it)|to (?:start over|undo|reset))\b|(?:실패|문제|오류|잘못|처음부터)[^,]*(?:면|경우)/i;
const ONLY_IF =
  /^\W*(?:alternatively\b|or\W*$|또는\W*$|or,? (?:if|use|with|you)\b|to (?:start (?:over|again)|undo)\b|if\b[^,]*\b(?:wrong|mistake|stuck|start (?:over|again))\b|if (?:something|anything|that|this|you)\b[^,]*\bfails\b)|처음부터 다시|잘못 \S+다면/i;
const ON_ERROR =
  /^\W*if you (?:get|see|encounter|receive|hit)\b[^,]*\berrors?\b|(?:오류|에러)가? ?(?:나면|발생하면|발생 ?시)/i;
const SYNTAX =
  /^[^\p{L}]*(?:(?:the )?(?:general |basic |command )?(?:syntax|usage)(?: is)?(?: as follows)?|형식|구문|사용법)[^\p{L}]*$/iu;
const APPENDIX =
  /^#+ [^\p{L}]*(?:(?:troubleshooting|(?:command|quick) reference|cheat ?sheet|명령어? (?:요약|모음)|(?:useful|common|other) (?:\w+ )?commands|(?:유용한|기타|주요) 명령어?)[^\p{L}]*$|option [2-4B-D]\b)/iu;
const CLEANUP =
  /^#+ (?:(?:step )?\d+\W+)?(?:clean(?:ing)?[ -]?up|tear ?down|(?:실습 |환경 )?정리(?:하기)?|원상 ?복구)\W*$/i;

const sentencesOf = (prose: string) =>
  prose
    .replace(/`[^`]*`/g, 'CODE')
    .replace(/\*/g, '')
    .split(SENTENCE_END);

const statementsIn = (prose: string) =>
  sentencesOf(prose.replace(/\([^)]*\)/g, '').replace(/\b_+|_+\b/g, ''))
    .map((each) => each.replace(/\s+/g, ' ').trim())
    .filter(Boolean);

/** What the words on both sides of some inline code say about it. */
export function inlineAside(before: string, after: string): Aside | undefined {
  const [opening = '', ending = ''] = [sentencesOf(before).at(-1), sentencesOf(after)[0]];
  if (NOT_BEFORE.test(opening) || forbidsNext([opening.trim()]) || NOT_AFTER.test(ending)) return 'forbidden';
  return CONDITION.test(opening) ? 'conditional' : undefined;
}

const TELLS_BEFORE =
  /(?::|\b(?:run|type|execute|enter|issue|with|using|running|followed by|CODE,? (?:and|then|and then))|^\s*(?:[-*]|\d+[.)])?)\s*$/i;
const TELLS_AFTER = /^ ?(?:명령어?)?(?:[을를도]? ?(?:실행|입력|수행)(?!하면)|으?로 )/;
const ONLY_OFFERS =
  /\b(?:can|could|may|might|would|later|tip|hint|note|optional\w*|consider|example|why|what|was|were)\b|수 있|려면|참고|힌트|예:|^\s*>/i;
/** The items of such a list are suggestions. */
const OFFERING_LIST = /(?:\b(?:consider|optional\w*|alternatives?)\b|고려)[^.\n]*:\**\n\n?[-*] (?:.|\n(?!\n))*$/i;
/** A table whose rows aren't numbered is for looking things up. */
const REFERENCE_ROW = /(?:^|\n) *\|(?![ *]*(?:step )?\d).*$/i;
/** Short commands that change something, and need no more words. */
const SHORT_COMMAND =
  /--reload$|^(?:sudo )?(?:systemctl (?:daemon-reload|reboot|poweroff)|pcs (?:node (?:un)?standby|cluster (?:start|stop|sync|enable)|(?:resource|stonith) (?:cleanup|refresh)|acl enable)|(?:useradd|groupadd|passwd|modprobe|setenforce|killall|pkill|targetcli) \w\S*|(?:exportfs|mount|sysctl|dracut|vgchange) -\S+|\S+ \/\S+)$/;

/** Whether the words around some inline code have it typed. The mere name of a command lacks operands. */
export function isInstruction(before: string, command: string, after: string): boolean {
  const opening = sentencesOf(before).at(-1) ?? '';
  const ending = sentencesOf(after)[0] ?? '';
  const isWhole = command.split(' ').length >= (/\bpcs /.test(command) ? 4 : 3) || SHORT_COMMAND.test(command);
  const isSubject = !/\p{L}/u.test(opening) && /\p{L}/u.test(ending);
  const isTold = (TELLS_BEFORE.test(opening) && !isSubject) || TELLS_AFTER.test(ending);
  const standsAlone = /\n\s*$/.test(before) && /^ *(\n|$)/.test(after);
  return (isWhole || standsAlone) && isTold && !ONLY_OFFERS.test(opening + ending);
}

/** Whether the list or table that some prose ends in gives no steps. */
export const isForReference = (prose: string): boolean => OFFERING_LIST.test(prose) || REFERENCE_ROW.test(prose);

/** What the prose around a block says about it. */
export function blockAside(before: string, after: string): Aside | undefined {
  const paragraph =
    before
      .trim()
      .split(/\n\s*\n/)
      .at(-1) ?? '';
  if (forbidsNext(statementsIn(paragraph)) || forbidsLast(statementsIn(after)[0])) return 'forbidden';

  const last = statementsIn(before).at(-1) ?? '';
  if (SYNTAX.test(last)) return 'pattern';
  return ONLY_IF.test(last) || ON_ERROR.test(last) ? 'conditional' : undefined;
}

/** A section that only takes the exercise apart again would leave nothing to grade. `text` is the whole exercise. */
export function sectionAside(heading: string, text: string): Aside | undefined {
  if (CLEANUP.test(heading)) return 'cleanup';
  // In a text that builds no cluster, troubleshooting is the lesson itself.
  return APPENDIX.test(heading) && text.slice(0, text.indexOf(heading)).includes('cluster setup')
    ? 'conditional'
    : undefined;
}

/** Whether comments warn against the commands that they belong to. */
export const isWarning = (comments: readonly string[]): boolean =>
  forbidsNext(comments.flatMap((comment) => statementsIn(comment.replace(/^[\s#]+/, ''))));

/** A comment such as "# or" offers its command in place of the one before. */
export const commentAside = (comments: readonly string[]): Aside | undefined =>
  /^#+ ?(?:or\b|alternatively\b|또는)/i.test(comments[0] ?? '') ? 'conditional' : undefined;

const PLACEHOLDER =
  /[\s=/@]<\p{L}[\p{L}\d _-]*>|[\s=](?:\.{3}|…)(?:\s|$)(?<!^echo .*)|^(?:sudo )?pcs .*\s(?:\[[\p{L}-][^\]]*\]|\{[\p{L}_ -]+\}|\.{2,3}$)/u;

/** Commands for other systems, each with the one that takes its place here. */
const COUNTERPARTS: readonly (readonly [other: RegExp, own: RegExp])[] = [
  [/^(sudo )?(apt|apt-get|zypper|ufw) /, /\b(dnf|yum) /],
  [/\bpcs cluster auth /, /\bpcs host auth /],
  [/\bpcs cluster setup .*--name /, /\bpcs cluster setup (?!.*--name )/],
];

/** What a command's own words say about it. `text` is the whole exercise. */
export function commandAside(command: string, text: string): Aside | undefined {
  const [first = ''] = command.replaceAll('\\\n', ' ').split('\n', 1);
  if (PLACEHOLDER.test(first.replace(/"[^"]*("|$)|'[^']*('|$)|\s#.*/g, ''))) return 'pattern';
  if (capitalPlaceholders(command).length > 0) return 'pattern';
  // No machine has ufw, so the ports are open without it.
  if (/^(sudo )?ufw (--force )?(allow|enable|disable|reload|status)/.test(first)) return 'elsewhere';
  return COUNTERPARTS.some(([other, own]) => other.test(first) && own.test(text)) ? 'elsewhere' : undefined;
}
