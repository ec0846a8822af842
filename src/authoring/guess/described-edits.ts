/** Reads which file some words speak of, and a file's text in comments. */
import { isFileLine } from './line-kinds';

export const WRITES =
  /\b(create|edit|add|put|write|set|append|save|change|update|insert|configure|adjust|modify|uncomment|contents?|contain)\b|등록|작성|추가|수정|만[듭들든]|설정|생성|편집|변경|저장|넣/i;
export const PATH = String.raw`(?<![\w/])/(?:etc|var|root|usr|srv|opt)/[\w./-]*\w`;

/** The file that some words tell the reader to write. */
export const fileToWrite = (words: string): string | undefined =>
  WRITES.test(words) ? words.match(new RegExp(PATH, 'g'))?.at(-1) : undefined;

/** A file's lines that are written as comments, so that their block stays valid shell. */
export function commentedText(comments: readonly string[]): string[] {
  const lines = comments.map((line) => line.replace(/^\s*# ?/, ''));
  const first = lines.findIndex(isFileLine);
  return first < 0 ? [] : lines.slice(first).filter((line) => !/^(\p{Lu}.*:|to:?|Save .*)$/u.test(line));
}
