import { hashText } from '../network/addresses';

/** 32 hexadecimal digits that depend on a text alone. */
export function idFrom(text: string): string {
  let id = '';
  for (let i = 0; i < 4; i++) id += hashText(`${text}:${i}`).toString(16).padStart(8, '0');
  return id;
}
