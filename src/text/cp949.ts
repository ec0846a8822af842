/**
 * CP949 is EUC-KR plus the 8,822 Hangul syllables that it lacks, in Unicode order. Browsers decode them as "euc-kr", but Node
 * refuses some and turns others into control characters.
 */

const range = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, at) => from + at);

let extension: Map<number, string> | undefined;

function extendedSyllables(): Map<number, string> {
  const basic = range(0xb0, 0xc8).flatMap((lead) => range(0xa1, 0xfe).flatMap((trail) => [lead, trail]));
  const known = new Set(new TextDecoder('euc-kr').decode(Uint8Array.from(basic)));
  const codes = range(0x81, 0xc6).flatMap((lead) =>
    [...range(0x41, 0x5a), ...range(0x61, 0x7a), ...range(0x81, lead < 0xa1 ? 0xfe : 0xa0)].map(
      (trail) => lead * 256 + trail,
    ),
  );
  const missing = range(0xac00, 0xd7a3)
    .map((code) => String.fromCharCode(code))
    .filter((syllable) => !known.has(syllable));
  return new Map(missing.map((syllable, at) => [codes[at] as number, syllable]));
}

/** Throws TypeError, as TextDecoder does. */
export function decodeCp949(bytes: Uint8Array): string {
  extension ??= extendedSyllables();
  const decoder = new TextDecoder('euc-kr', { fatal: true });
  let [text, from] = ['', 0];
  for (let at = 0; at < bytes.length; at++) {
    const lead = bytes[at] as number;
    if (lead < 0x81) continue;
    const syllable = extension.get(lead * 256 + (bytes[++at] ?? 0));
    if (syllable === undefined) continue;
    text += decoder.decode(bytes.subarray(from, at - 1)) + syllable;
    from = at + 1;
  }
  return text + decoder.decode(bytes.subarray(from));
}
