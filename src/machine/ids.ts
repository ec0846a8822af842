import { hashText } from '../network/addresses';

/** Derives a reproducible id of 32 hexadecimal digits from a string. */
export function idFrom(text: string): string {
  let id = '';
  for (let i = 0; i < 4; i++) id += hashText(`${text}:${i}`).toString(16).padStart(8, '0');
  return id;
}
