/** Endings of 합니다체 whose form before -야 is certain. A sentence with any other ending is left as it is. */
const ENDINGS: readonly (readonly [string, string])[] = [
  ['합니다', '해'],
  ['됩니다', '되어'],
  ['있습니다', '있어'],
  ['없습니다', '없어'],
  ['않습니다', '않아'],
  ['받습니다', '받아'],
  ['같습니다', '같아'],
  ['높습니다', '높아'],
  ['막습니다', '막아'],
  ['끊습니다', '끊어'],
  ['들입니다', '들여'],
  ['보입니다', '보여'],
  ['붙입니다', '붙여'],
  ['움직입니다', '움직여'],
  ['집니다', '져'],
  ['립니다', '려'],
  ['깁니다', '겨'],
  ['킵니다', '켜'],
  ['딥니다', '뎌'],
  ['냅니다', '내'],
  ['갑니다', '가'],
  ['옵니다', '와'],
  ['봅니다', '보아'],
  ['둡니다', '두어'],
  [' 줍니다', ' 주어'],
  ['씁니다', '써'],
  ['줄어듭니다', '줄어들어'],
  ['만듭니다', '만들어'],
  ['읽습니다', '읽어'],
  ['값입니다', '값이어'],
  [' 중입니다', ' 중이어'],
  ['온라인입니다', '온라인이어'],
];

const [FIRST_SYLLABLE, FINALS, DOUBLE_S] = [0xac00, 28, 20];

/** The verb at the end of a sentence in the form that takes -야, or null if that is not certain. */
function beforeYa(sentence: string): string | null {
  if (/야 (합니다|됩니다)$|안 됩니다$|정보입니다$/.test(sentence)) return null;
  const ending = ENDINGS.find(([from]) => sentence.endsWith(from));
  if (ending) return sentence.slice(0, -ending[0].length) + ending[1];
  // These endings of an English word are read with a final vowel. After any other, 이어야 is always correct.
  if (/([aiosuxy]|[dstv]e|[ns]t)입니다$/.test(sentence)) return `${sentence.slice(0, -3)}여`;
  if (/\w입니다$/.test(sentence)) return `${sentence.slice(0, -3)}이어`;
  // A past tense is that form with ㅆ under its last syllable: 했, 되었, 커졌.
  const past = /([가-힣])(?<!겠)습니다$/.exec(sentence)?.[1]?.charCodeAt(0) ?? 0;
  if ((past - FIRST_SYLLABLE) % FINALS !== DOUBLE_S) return null;
  return sentence.slice(0, -4) + String.fromCharCode(past - DOUBLE_S);
}

/** Turns the first sentence from a statement into what must be so: 실행됩니다 into 실행되어야 합니다. Null if it can't. */
export function asObligation(text: string): string | null {
  const [, sentence = '', rest = ''] = /^(.*?니다)(\.(?: .*)?|)$/s.exec(text) ?? [];
  const stem = beforeYa(sentence);
  return stem === null ? null : `${stem}야 합니다${rest}`;
}
