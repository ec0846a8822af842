/** An order's name is its number and some letters, such as `1004-kqzvbx`. So it can be found in any page or file. */
import { hashText } from '../../network/addresses';
import type { World } from '../../world/world';

const LETTERS = 6;
const ALPHABET = 'abcdefghijklmnopqrstuvwxyz';

export const numberOf = (name: string): number => Number.parseInt(name, 10);

export const namesIn = (text: string): string[] => text.match(/(?<!\d)\d{4,9}-[a-z]{3,20}/g) ?? [];

/**
 * Whoever edits a page changes the world's time and sequence, and with them the letters. So no page can list them in
 * advance. Drawing them from the world's generator would change what the cluster does next.
 */
export function newName({ now, sequence, random }: World, number: number): string {
  const hash = hashText(`${number} ${now} ${sequence} ${random}`);
  const letterAt = (place: number) => ALPHABET[Math.floor(hash / ALPHABET.length ** place) % ALPHABET.length];

  return `${number}-${Array.from({ length: LETTERS }, (_, place) => letterAt(place)).join('')}`;
}
