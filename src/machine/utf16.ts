import { bytesOf } from './bytes';

/** Decodes a file's text from UTF-16 if it starts with a byte-order mark, and otherwise returns it unchanged. */
export function withoutUtf16(text: string): string {
  const isLittle = text.startsWith('\udcff\udcfe');
  if (!isLittle && !text.startsWith('\udcfe\udcff')) return text;
  return new TextDecoder(isLittle ? 'utf-16le' : 'utf-16be').decode(bytesOf(text));
}
