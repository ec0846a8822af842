import { entryOf } from '../../../kernel/records';
import { sectionOf } from './options';

type Numbers = readonly [drbd8: number, drbd9: number];

const STRING: Numbers = [282, 281];

const KEYWORDS: Readonly<Record<string, Numbers>> = {
  global: [258, 258],
  resource: [259, 259],
  on: [260, 260],
  net: [263, 262],
  disk: [264, 263],
  skip: [265, 264],
  syncer: [266, 265],
  startup: [267, 266],
  handlers: [271, 270],
  common: [272, 271],
  address: [273, 272],
  device: [275, 273],
  minor: [276, 274],
  'meta-disk': [277, 275],
  'flexible-meta-disk': [278, 276],
  'node-id': [282, 277],
  'usage-count': [296, 283],
  yes: [298, 285],
  no: [299, 286],
  ipv4: [314, 301],
  include: [318, 304],
  volume: [322, 307],
  options: [327, 311],
  connection: [282, 312],
  host: [282, 313],
  port: [282, 314],
  'connection-mesh': [282, 315],
  hosts: [282, 316],
};

/** In DRBD 8.4 an option's name is a token of its section's kind. Flags have kinds of their own. */
const OPTIONS: Readonly<Record<string, number>> = {
  disk: 286,
  'disk?': 284,
  net: 289,
  'net?': 287,
  startup: 293,
  handlers: 295,
};

function numbersOf(text: string): Numbers {
  if (/^\d+\.\d+\.\d+\.\d+$/.test(text)) return [280, 279];
  if (/^\d+[kmgs]?$/i.test(text)) return [281, 280];
  if (!/^["\w/.-]/.test(text)) return [283, 282];

  const option = entryOf(OPTIONS, sectionOf(text) ?? '');
  return entryOf(KEYWORDS, text) ?? [option ?? STRING[0], STRING[1]];
}

/** The number that drbdadm's parse errors give a token, as in `(TK 125)`. */
export function tokenNumber(text: string, isDrbd9: boolean): number {
  if (/^[{};:[\]]?$/.test(text)) return text.charCodeAt(0) || 0;

  const [drbd8, drbd9] = numbersOf(text);
  return isDrbd9 ? drbd9 : drbd8;
}
