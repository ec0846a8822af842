/** Reads which file some words speak of. */

export const WRITES =
  /\b(create|edit|add|put|write|set|append|save|change|update|insert|configure|adjust|modify|uncomment|contents?|contain)\b|등록|작성|추가|수정|만[듭들든]|설정|생성|편집|변경|저장|넣/i;
export const PATH = String.raw`(?<![\w/])/(?:etc|var|root|usr|srv|opt)/[\w./-]*\w`;

/** The file that some words tell the reader to write. */
export const fileToWrite = (words: string): string | undefined =>
  WRITES.test(words) ? words.match(new RegExp(PATH, 'g'))?.at(-1) : undefined;
