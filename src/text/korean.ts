/** A particle after a vowel, and its form after a consonant. */
const AFTER_CONSONANT = { 가: '이', 는: '은', 를: '을', 와: '과', 로: '으로' } as const;

const REPEATED_NOUN = /(?<![\w.-])(node\d+) 노드(?:([가는를와로])|(?=의|에|도|만|까지))/g;

/** Digits are read as 영, 일, 이, 삼 and so on. 1, 7 and 8 end in ㄹ, after which 로 stays as it is. */
function particleAfter(name: string, particle: keyof typeof AFTER_CONSONANT): string {
  const endsInConsonant = particle === '로' ? /[036]$/ : /[013678]$/;
  return endsInConsonant.test(name) ? AFTER_CONSONANT[particle] : particle;
}

/**
 * A message puts 노드 after a name, because the right particle depends on how the name is read. For a name such as node2
 * that is known, and the noun only repeats it: "node2 노드를" becomes "node2를".
 */
export const withPlainNames = (text: string): string =>
  text.replace(
    REPEATED_NOUN,
    (_, name: string, particle?: keyof typeof AFTER_CONSONANT) =>
      name + (particle ? particleAfter(name, particle) : ''),
  );

/** `withPlainNames` for a template. */
export const plain = (parts: TemplateStringsArray, ...values: unknown[]): string =>
  withPlainNames(String.raw({ raw: parts }, ...values));
