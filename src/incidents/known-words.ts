/** Masks a program's words for a report that is passed on. A secret can look like anything, so only what is known is shown. */

import { isIpv4 } from '../network/addresses';
import { MASK } from './secrets';
import { isInVocabulary } from './vocabulary';

const MASKED = String.raw`\*{4}`;
const DATA = new RegExp(
  `^(?:${[
    // Nothing, a sign, an option's letter, and an inner quotation's mask
    String.raw`|[-+*/|&<>=:…]|--|->|=>|&&|\.{3}|-[A-Za-z](?:${MASKED})?|${MASKED}`,
    // Small numbers, versions, and amounts with their unit
    String.raw`[-#]?\d{1,3}(?:[./]\d{1,3}){0,2}%?|\d{1,7}(?:\.\d{1,6})? ?(?:[mu]?s|sec|min|[kKMGT]i?B)`,
    // Dates, times and addresses
    String.raw`20\d\d-\d\d-\d\d|\d\d:\d\d(?::\d\d(?:[.,]\d{1,6})?)?|\d{1,3}(?:\.\d{1,3}){3}(?:[/:]\d{1,5})?`,
  ].join('|')})$`,
);
const DEVICE =
  /^(?:(?:[sv]|xv)d[a-z]{1,2}\d{0,2}|mpath[a-z]|nvme\dn\d|en[osp][\dspf]{1,7}|(?:eth|bond|br|drbd|md|vg|lv|link|ring|node|watchdog|ext|gfs|ipv|r)\d{1,2})$/;
/** `web:0`, `web_start_0` and `web_monitor_10000`. */
const INSTANCE_OR_OPERATION =
  /(?::\d{1,3})?(?:_(?:start|stop|monitor|promote|demote|notify|reload|migrate_to|migrate_from)_\d+)?$/;
/** The names in `name=value` whose values tell the state of an operation. */
const STATE_KEY =
  /^(?:rc|call|code|status|result|signal|errno|exit|pid|node|rsc|with-rsc|score|role|action|op|interval|timeout|confirmed|state|type)$/i;
/** A long number is shown behind these words only. */
const BEFORE_NUMBER =
  /^(?:port|pid|process|line|errno|error|code|status|transition|call|after|for|timeout|sector|block)$/i;
/** Even an ordinary word may be the secret behind one of these, unless it continues the sentence. */
const BEFORE_SECRET = /(?:pass(?:word|wd|phrase)?|pwd?|secret|token|key|pin|community|credentials?)$/i;
const CONTINUATION =
  /^(?:is|was|has|had|for|of|to|in|on|from|and|or|not|must|file|authentication|expired|required|failed|timeout|timed|loss|lost|[-:=])$/i;

/** A message about a password may have it anywhere, so only the words below stay after one of these. */
const ABOUT_PASSWORD =
  /(?<![a-z])(?:pass(?:word|wd|phrase|code)?s?|pwd?|secret|pin|community|credentials?|identified)(?![a-z])/i;
/** After these, a password may follow the account's name. */
const ABOUT_LOGIN = /^(?:log(?:in|on)|auth|authenticat\w+|user(?:name)?|account)$/i;
const OUTCOME =
  /^(?:an?|the|as|at|by|with|no|be|been|user|refused|rejected|denied|invalid|incorrect|wrong|missing|empty|mismatch)$/i;
/** An option whose value is the next word. `-p` is a password for many programs. */
const OPTION = /^--?[a-z][\w-]*$/i;
/** `root:secret` and `admin/123`, but not a path or an instance's number. */
const PAIR = /^[a-z][\w-]*[:/][^:/]+$/i;

/** `name="two words"` is one word. */
const WORD = /[^\s="']+=(?:"[^"]*"|'[^']*')\S*|\S+/g;
const PUNCTUATED = /^(["'`([{<]{0,3})(.*?)(["'`)\]}>,.;:!?]{0,4})$/s;

/** `names` are those of the cluster's nodes, resources and the like. */
export function withKnownWords(text: string, names: ReadonlySet<string>): string {
  let previous = '';
  let awaitsSecret = false;
  let followsPassword = false;
  let followsLogin = false;
  const isAboutPassword = ABOUT_PASSWORD.test(text);

  return text.replace(WORD, (whole, at: number) => {
    const [, opening = '', word = '', closing = ''] = PUNCTUATED.exec(whole) ?? [];
    const isSetApart = /["'`]/.test(opening) || PAIR.test(word) || /^\d+$/.test(word);
    const isGiven = isSetApart || OPTION.test(previous);
    // "password" and "secret" are common passwords too.
    const namesPassword = ABOUT_PASSWORD.test(word) && (!isGiven || word.includes('='));
    const isPlain =
      word === '' || namesPassword || [CONTINUATION, OUTCOME, ABOUT_LOGIN].some((words) => words.test(word));
    const isInSecretPlace =
      followsPassword ||
      (isAboutPassword && (isSetApart || /^\s+(?:is|was|as)\s/.test(text.slice(at + whole.length)))) ||
      (followsLogin && (isSetApart || /^(?:with|using|and|\/)$/i.test(previous))) ||
      (OPTION.test(previous) && !OPTION.test(word) && !isIpv4(word));
    const isSuspect = (awaitsSecret && !CONTINUATION.test(word)) || (isInSecretPlace && !isPlain && !names.has(word));
    const isNumber = /^\d{1,7}$/.test(word) && BEFORE_NUMBER.test(previous);
    // "The password is X", and "key = X"
    awaitsSecret = BEFORE_SECRET.test(word) || (awaitsSecret && /^(?:is|was|[:=]?)$/.test(word));
    followsPassword ||= ABOUT_PASSWORD.test(word) && !word.includes('=');
    followsLogin ||= ABOUT_LOGIN.test(word);
    previous = word;

    if (isSuspect || word === '') return isSuspect || whole.length > 3 ? MASK : whole;
    const shown = isNumber ? word : shownOf(word, names);
    // A value's opening quotation mark is masked with it.
    return opening + shown + (/=["']/.test(word) && !/=["']/.test(shown) ? closing.replace(/["']/, '') : closing);
  });
}

function shownOf(word: string, names: ReadonlySet<string>): string {
  const isKnown = (part: string) => isKnownWord(part, names);
  if (isKnown(word)) return word;

  const [, key, value = ''] = /^([^=]+)=["']?(.*)$/s.exec(word) ?? [];
  if (key !== undefined) {
    const isState = STATE_KEY.test(key) && (isKnown(value) || /^-?\d{1,7}$/.test(value));
    return isState ? word : `${isKnown(key) ? key : MASK}=${MASK}`;
  }

  // A path keeps the parts that are known.
  if (/^\/(?:dev|etc|var|usr|opt|srv|mnt|run|tmp|home|root|s?bin|lib|proc|sys)\//.test(word))
    return word.replace(/[^/]+/g, (part) => (isKnown(part) ? part : MASK));

  // `sshd[812`, `Filesystem(fs` and `connect(`, whose closing bracket counts as punctuation
  const [, name, inner = ''] = /^([^[(]+)[[(](.*)$/.exec(word) ?? [];
  return name !== undefined && isKnown(name) && (isKnown(inner) || /^\d{1,7}$/.test(inner)) ? word : MASK;
}

function isKnownWord(word: string, names: ReadonlySet<string>): boolean {
  if (DATA.test(word) || isInVocabulary(word) || names.has(word) || names.has(word.replace(INSTANCE_OR_OPERATION, '')))
    return true;

  // The class of an exception, such as ConnectionRefusedError
  if (/^(?:[A-Z][a-z]+)+(?:Error|Exception)$/.test(word)) return word.split(/(?=[A-Z])/).every(isInVocabulary);

  // A compound, such as pacemaker-fenced, --no-wait or corosync.conf
  const parts = word.replace(/^(?:--|\/)/, '').split(/::|[-_./:]/);
  return parts.every(
    (part, at) =>
      isInVocabulary(part) || DEVICE.test(part) || names.has(part) || (at > 0 && /^(?:\d|\*{4})$/.test(part)),
  );
}
