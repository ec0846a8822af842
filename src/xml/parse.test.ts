import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Element } from '../world/xml';
import { parseXml, XmlError } from './parse';

interface Recorded {
  source: string;
  /** Line and text of each fatal error. */
  complaints: [number, string][];
  /** Column of the first. */
  column?: number;
  tree: Element | null;
}

/** What libxml2 2.9.14 answered to whole and to broken documents, in its recovery mode. */
const RECORDED: readonly Recorded[] = readFileSync(new URL('./fixtures/libxml2.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line));

function read(source: string): Recorded {
  try {
    return { source, complaints: [], tree: parseXml(source, { comments: true }) };
  } catch (error) {
    if (!(error instanceof XmlError)) throw error;
    const complaints = error.complaints.map(({ message, at }): [number, string] => [error.source.lineAt(at), message]);
    return { source, complaints, column: error.column, tree: error.partial };
  }
}

describe('parseXml', () => {
  it('reads, and complains of, what libxml2 does', () => {
    expect(RECORDED.length).toBeGreaterThan(200);
    for (const recorded of RECORDED) expect(read(recorded.source)).toEqual(recorded);
  });

  it('throws nothing but XmlError, whatever it is given', async () => {
    const piece = fc.constantFrom(
      ...['<', '>', '/', '</', '<a', '<b>', '</a>', ' x="1"', ' y', '=', '"', "'", '&', '&#', '&x;', '&lt;', ';', ' '],
      ...['<!--', '--', '-->', '<![CDATA[', ']]>', '<?p', '?>', '<?xml version="1.0"', '<!DOCTYPE a [', '<!ENTITY x "'],
      ...['\n', '\r\n', '\t', '\0', '\u0001', '\ufeff', '\ud800', '한글', '__proto__', 'constructor="1"'],
    );
    await fc.assert(
      fc.property(fc.array(piece, { maxLength: 40 }), (pieces) => {
        const { complaints, tree } = read(pieces.join(''));
        expect(complaints.length > 0 || tree !== null).toBe(true);
      }),
      { seed: 7, numRuns: 1500 },
    );
  });

  it('takes time that grows with the length, also of what is broken', () => {
    const broken = ['<a b="', '<a b=1 ', '</a>', '&;', '<!-- \u0001', '<?p \u0001', ']]>', '<![CDATA[\u0001', '<a/>'];
    const time = (count: number) => {
      const start = process.cpuUsage();
      for (const piece of broken) read(`<r>${piece.repeat(count)}`);
      const { user, system } = process.cpuUsage(start);
      return user + system;
    };
    // The same amount of text, in one piece and in 64. Processor time makes the ratio independent of the machine's load.
    const inPieces = Array.from({ length: 64 }, () => time(500)).reduce((sum, each) => sum + each);
    // Quadratic growth would give a ratio of 64.
    expect(time(32_000) / inPieces).toBeLessThan(16);
  });

  it('stops at 256 open elements', () => {
    const nested = (depth: number) => '<a>'.repeat(depth) + '</a>'.repeat(depth);
    expect(parseXml(nested(257)).name).toBe('a');
    expect(() => parseXml(nested(100_000))).toThrow('Excessive depth in document: 256 use XML_PARSE_HUGE option');
  });

  it('does not let entities fill the memory', () => {
    const declared = Array.from({ length: 30 }, (_, index) => `<!ENTITY e${index + 1} "&e${index};&e${index};">`);
    const text = `<!DOCTYPE a [<!ENTITY e0 "lol">${declared.join('')}]><a b="&e30;"/>`;
    expect(() => parseXml(text)).toThrow('Detected an entity reference loop');
    expect(parseXml(text.replace('e30;"/', 'e3;"/')).attributes.b).toBe('lol'.repeat(8));
  });
});
