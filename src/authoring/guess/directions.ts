/**
 * Reads where some words tell the reader to type. Any noun for machines is a direction if it is a place ("on X", "X에서") or a
 * label ("X:", "(X only)", "--- X ---"). As a subject or an object, it isn't.
 */

import { type Cast, machineOf, type Phrase } from './cast';

export interface Direction {
  readonly machines: readonly string[];
  /** The words only speak of these machines, as "both nodes see the disk" does. */
  readonly isVague?: boolean;
  /** They come on top of the machine that a prompt shows: "on node2 as well". */
  readonly isFurther?: boolean;
}

interface Mention extends Direction {
  readonly from: number;
  readonly to: number;
}

/** Stands for whichever node runs the service by then. */
export const ACTIVE_NODE = '(active)';
/** Stands for the node that the text has taken out of service, or else for one without the service. */
export const IDLE_NODE = '(idle)';

/** Words that add a machine to another. */
export const ALSO =
  /\b(?:also|too|as well|likewise|similarly|identical\w*|ditto|repeat\w*|same(?! time))\b|(?:\w|노드|서버|호기) ?(?:에서|에)?도(?![가-힣])|동일|똑같|마찬가지|반복/i;

const NOUN = '(?:node|server|machine|host|member|initiator|vm|system|instance)';
const KO_NOUN = '(?:(?:클러스터|웹|DB) ?)?(?:노드|서버|머신|호스트|장비|VM)';
const COUNT = String.raw`(?:two|three|four|five|\d)`;
const ORDINALS = [
  ['first|1st|primary|master', '첫 ?번째|첫|주|마스터|프라이머리'],
  ['second|2nd|secondary|backup', '두 ?번째|보조|세컨더리'],
  ['third|3rd', '세 ?번째'],
];

const anyOf = (...forms: string[]) => new RegExp(String.raw`(?<![\w가-힣-])(?:${forms.join('|')})(?![\w-])`, 'gi');

const EVERY = anyOf(
  `(?:all|both|each|every)(?: of)?(?: the| your| our)?(?: ${COUNT})?(?: (?!other)\\w+)? ${NOUN}s?`,
  `(?:모든|각|양쪽|양|두|세|네|전체|전) ?(?:대의 )?${KO_NOUN}`,
  `${KO_NOUN}(?: 모두|마다| 전체| 공통)`,
);
const PLURAL = anyOf(
  `(?:${COUNT} )?(?:cluster |web |database )?${NOUN}s`,
  `(?:all|both|each)(?: ${COUNT}| of them)?(?! (?!and|with|run|as|to)\\w)`,
  String.raw`everywhere|common|(?<=\[)A(?=\])`,
  '공통|양쪽|둘 다|[두세23] ?대|클러스터 노드',
);
const ONE = anyOf(
  `(?:any one|one|any|single|either)(?: of (?:the |your )?(?:${COUNT} )?(?:\\w+ )?${NOUN}s| of them|(?: cluster)? ${NOUN})`,
  'once(?! (?!only)\\w)',
  `(?:한|한쪽|아무|하나의|임의의) ?${KO_NOUN}|${KO_NOUN} (?:중 )?(?:하나|한 ?대)|한 ?[대곳쪽]|한 ?번만`,
);
const OTHERS = anyOf(
  `(?:(?:all|each|every) )?(?:other|remaining)(?: ${COUNT})? ${NOUN}s?`,
  `(?:나머지|다른) (?:두 )?${KO_NOUN}`,
);
const ACTIVE = anyOf(
  `(?:new |now |currently )?(?:active|surviving) ${NOUN}`,
  `${NOUN} (?:that |which )?(?:now |currently )?(?:runs|running|holds|holding|hosting|owns)`,
  `(?:활성|액티브|active|실행 중인|넘겨받은|살아남은) ?${KO_NOUN}`,
  '(?<![/,] ?)active(?= ?에서)',
);
const IDLE = anyOf(
  `(?:standby|passive|inactive|idle|drained|stopped|fenced|failed) ${NOUN}`,
  `${NOUN} (?:that is )?in standby|(?<=the )standby(?! \\w)`,
  `(?:(?:대기|스탠바이|standby)(?: 중인| 상태[인의])?|패시브|(?:중지|정지|펜싱)[된한]) ?${KO_NOUN}`,
  '(?<![/,과와] ?)standby(?= ?에서 (?!해제|복귀))',
);

const PLACE_BEFORE =
  /在 ?$|\b(?:on|from|in|inside|trên|sur|auf|en|pada|(?:log ?(?:in|on)|connect|ssh(?: in)?|switch|go)(?: back)? ?to) (?:(?:the|an?|your|our|both|only|just) )*(?:(?:\w+ )?(?:node|server|host|machine)s?,? |(?:nfs|web) )?$/i;
const PLACE_AFTER =
  /^\)?(?: ?(?:노드|서버|모두|각각|양쪽|쪽|측|터미널|PC|[두세] ?대|\([^)]*\)))* ?(?:で|에서|에 (?:로그인|접속)|에[는도만]? [^.\n]*(?:설치|적용))/;
const ADVERB = /^(?:everywhere|한 ?번만|once only)|^\S+ ?\S* (?:모두|공통|각각)|^공통으로/;
const LABEL_BEFORE =
  /(?:^|[([|:]|\. | [-–—] )[^\p{L}]*(?:(?:now|then|next|and|only|just|for|run|do|this|the|step \d+\W*|[가나다라마바]\.),? )*$/iu;
const LABEL_AFTER =
  /^(?: ?(?:only|terminal|side|setup|steps|configuration|노드|서버|모두|공통|작업|설정|구성|준비|실행|전용|측|만))*(?: ?\([^)]*\))?(?: ?[)\]|]|:(?! *[\w.-]*\d)| [-–—] |\.(?: |$)|[^\p{L}\d]*$)/iu;
/** "The cluster (a, b) is running" only introduces its nodes. */
const SUBJECT_AFTER = /^\)(?: (?:is|are|has|have|runs?|gets?|already)\b|[이가은는] )/;
/** "It should run on web2" says where a service is, and "not on web2" where nothing is typed. */
const NO_PLACE_BEFORE =
  /\b(?:runs|running|started|mounted|stays?|away|moves?|not|never|accessible|visible|(?:should|must|will|normally|always) run) (?:only )?\w+ (?:the |only )?$/i;
const NO_PLACE_AFTER = /^ ?에서[는만]? ?(?:(?:실행|시작|동작)(?:되|됩| 중)|\S*지 (?:않|마|말)|\S+로 (?:이동|넘어|옮))/;

function nounsIn(text: string, cast: Cast): Mention[] {
  const { nodes, machines, roles = [] } = cast;
  const hosts = [...nodes, ...machines.keys(), ...machines.values()].map(RegExp.escape).join('|');
  const name = String.raw`(?<![\w-])(?:${hosts})(?:\.[a-z][\w-]*)*(?![\w-])`;
  const item = String.raw`${name}(?: ?\([\d./]+\))?`;
  const list = new RegExp(`${item}(?:(?:, and |, ?| and (?:on )?| ?[&/·+] ?|[과와] | 및 )${item})*`, 'gi');
  const namedIn = (words: string) => (words.match(new RegExp(name, 'gi')) ?? []).map((host) => machineOf(host, cast));

  const ordinals = ORDINALS.map(([en, ko], at): Phrase => {
    const numbered = `(?:${NOUN}|${KO_NOUN})[ -]?0?${at + 1}|${at + 1} ?(?:번 ?${KO_NOUN}|호기)`;
    const words = anyOf(`(?:${en})(?:(?: cluster)? ${NOUN}|(?<=the \\w+)(?! \\w))`, `(?:${ko}) ?${KO_NOUN}`, numbered);
    return [words, nodes.slice(at, at + 1)];
  });
  const phrases: readonly Phrase[] = [
    [list, []],
    ...roles,
    [ACTIVE, [ACTIVE_NODE]],
    [IDLE, [IDLE_NODE]],
    [OTHERS, nodes.slice(1)],
    [ONE, nodes.slice(0, 1)],
    ...ordinals,
    [EVERY, nodes],
    [PLURAL, nodes],
  ];

  const found = phrases.flatMap(([phrase, meant]) =>
    [...text.matchAll(phrase)].map(({ 0: words, index }) => ({
      machines: phrase === list ? namedIn(words) : meant,
      isVague: phrase === EVERY,
      from: index,
      to: index + words.length,
    })),
  );
  // Of two that overlap, the earlier or else the longer is the whole noun.
  found.sort((one, other) => one.from - other.from || other.to - one.to);
  return found.filter(({ from, machines }, at) => machines.length > 0 && from >= (found[at - 1]?.to ?? 0));
}

/** How much of a line on each side of a noun decides what it is. */
const CONTEXT = 120;

/** "Repeat for node2", "node2 needs the same", "node2도 동일" */
const FURTHER_BEFORE = /\b(?:repeat\w*|same|likewise|ditto)\b[^,.]* (?:for|to) (?:the )?$|\((?:and|also) $/i;
const FURTHER_AFTER =
  /^ (?:needs?|gets?) (?:the same|th\w+ too)|^,? (?:too|as well)\)|^ ?(?:노드|서버)?에?도? ?(?:동일|똑같|마찬가지|같[은이게])/;

function directionsIn(paragraph: string, cast: Cast): Direction[] {
  // A place that opens a sentence holds for all of it: "On node2, copy the key from node1."
  let settledUntil = 0;
  let previous: Mention | undefined;

  return nounsIn(paragraph, cast).flatMap((mention): Direction[] => {
    const { machines, isVague, from, to } = mention;
    const before = paragraph.slice(Math.max(0, from - CONTEXT), from).replace(/.*\n/s, '');
    const after = paragraph.slice(to, to + CONTEXT).replace(/\n.*/s, '');
    const noun = paragraph.slice(from, to);
    const isFurther = ALSO.test(before.replace(/.*(?:[.,;] |\()/, '') + noun + after.replace(/(?:[.,;] |[()]).*/, ''));
    if ((from < settledUntil && !isFurther) || NO_PLACE_BEFORE.test(before) || NO_PLACE_AFTER.test(after)) return [];

    if (/\b(On|From) (the )?$/.test(before)) settledUntil = to + after.search(/[.;] |\bthen\b|\band on\b|$/);

    const isPlace = PLACE_BEFORE.test(before) || PLACE_AFTER.test(after) || ADVERB.test(noun + after);
    const isDeclaration = (/\d\.\d+\.\d/.test(noun + after) && !/:\s*$/.test(after)) || SUBJECT_AFTER.test(after);
    const isLabel = !isDeclaration && LABEL_BEFORE.test(before) && LABEL_AFTER.test(after);
    const opensHeading = /^#+ (?:\d\S* )?$/.test(before) && cast.machines.has(noun.replace(/[. (].*/, ''));
    const isAdded = FURTHER_BEFORE.test(before) || FURTHER_AFTER.test(after);
    if (!(isPlace || isLabel || opensHeading || isAdded || noun === 'once'))
      return isVague ? [{ machines, isVague }] : [];

    // Only some of the nodes can be added to another.
    const canAdd =
      machines.length < cast.nodes.length && machines.every((each) => cast.nodes.includes(each) || each === IDLE_NODE);
    // "On node1, and on node2 as well" means both, and so does "Install it (likewise on node2)".
    const implied = /\S \([^)]*$/.test(before) ? cast.nodes.slice(0, 1) : [];
    const first = previous && !/\.\s|\n/.test(paragraph.slice(previous.to, from)) ? previous.machines : implied;
    previous = mention;
    return [
      canAdd && (isFurther || isAdded)
        ? { machines: [...new Set([...first, ...machines])], isFurther: true }
        : { machines },
    ];
  });
}

/** The last direction in some prose, a heading or comments. */
export function directionIn(prose: string, cast: Cast): Direction | undefined {
  const text = prose
    .replace(/[*`'"]|\b_+|_+\b|(?<=\bon\**):|\bat once\b/gi, '')
    .replace(/(?<=[a-z,])\n *(?=[a-z])/g, ' ');

  for (const paragraph of text.split(/\n\s*\n/).reverse()) {
    const found = paragraph.trim() === '' ? [] : directionsIn(paragraph, cast);
    if (found.length > 0) return found.findLast(({ isVague }) => !isVague) ?? found.at(-1);
  }
  return undefined;
}
