import { gzipSync, strToU8, Zip, ZipDeflate, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { bytesOf, contentOf, labPrint } from './files';
import { packLink, packZip, unpackLink, unpackZip } from './pack';
import { LabError } from './problem';
import { labKey } from './read-lab';
import { TEMPLATES } from './templates';

const small = TEMPLATES.find(({ name }) => name === 'small')!.files('small');
const files = { ...small, '그림/a.png': contentOf('a.png', Uint8Array.of(0x89, 0x50, 13, 10, 0, 255)) };

test('a lab comes out of a zip and of a link as it went in', () => {
  expect(unpackZip(packZip(files))).toEqual(files);
  expect(unpackLink(`http://page/#${packLink(files)}&student=a`)).toEqual(files);
  expect(unpackLink(`${packLink(files).replace(/.{70}/g, '$&%0A')}).`)).toEqual(files);
});

test('its fingerprint is that of what it says, however a file manager has zipped it', () => {
  const saved = Object.entries(small).map(([path, text]) => [
    `내 실습\\${path.replace('.md', '.MD')}`,
    Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n').normalize('NFD')}`, 'utf16le'),
  ]);
  const zip = zipSync({
    ...Object.fromEntries(saved.reverse()),
    '__MACOSX/._a': strToU8('a'),
    '.DS_Store': strToU8('a'),
  });
  expect(labKey(unpackZip(zip))).toBe(labKey(small));
  expect(labPrint({ ...small, 'en.md': 'other' })).not.toBe(labPrint(small));
});

test('what is cut short, or changed on its way, is refused', () => {
  const [zip, link] = [packZip(files), packLink(files).replace(/&.*/, '')];
  for (let length = 0; length < zip.length - 22; length += 37)
    expect(() => unpackZip(zip.slice(0, length))).toThrow(LabError);
  for (let length = 0; length < link.length - 12; length += 37)
    expect(() => unpackLink(link.slice(0, length))).toThrow(LabError);
  for (let at = 100; at < link.length - 20; at += 7) {
    expect(() => unpackLink(link.slice(0, at) + (link[at] === 'A' ? 'B' : 'A') + link.slice(at + 1))).toThrow(LabError);
  }
});

test('what would unpack to too much is refused before it does', () => {
  const zeros = new Uint8Array(9 * 2 ** 20);
  const bomb = Buffer.from(zipSync({ big: zeros }, { level: 1 }));
  expect(() => unpackZip(bomb)).toThrow('big:1: this is more than 8 MB');
  expect(() => unpackLink(`labzip=${Buffer.from(gzipSync(zeros, { level: 1 })).toString('base64url')}`)).toThrow(
    'more than 8 MB',
  );
  const many = Object.fromEntries(Array.from({ length: 300 }, (_, at) => [`f${at}`, new Uint8Array()]));
  expect(() => unpackZip(zipSync(many))).toThrow('more than 200 files');
  expect(() => unpackZip(zipSync({ '../lab.yaml': strToU8('a') }))).toThrow('leads out');
  // It lies about its size.
  bomb.writeUInt32LE(2 ** 20, bomb.lastIndexOf('PK\x01\x02') + 24);
  expect(() => unpackZip(bomb)).toThrow('damaged');
}, 30_000);

test('a streamed zip, as macOS writes it, may hold a zip-based file', () => {
  const all = { ...small, 'files/sheet.docx': contentOf('a.zip', zipSync({ 'word/a.png': new Uint8Array(9) })) };
  const parts: Uint8Array[] = [];
  const zip = new Zip((_, part) => parts.push(part));
  for (const [path, content] of Object.entries(all)) {
    const entry = new ZipDeflate(path, { level: 0 });
    zip.add(entry);
    entry.push(bytesOf(content), true);
  }
  zip.end();
  expect(bytesOf(unpackZip(Buffer.concat(parts))['files/sheet.docx'] ?? '')).toEqual(bytesOf(all['files/sheet.docx']));
});

test('files beside the lab’s folder are left out', () => {
  expect(
    unpackZip(
      zipSync({
        'README.md': strToU8('Week 3'),
        week: { small: Object.fromEntries(Object.entries(small).map(([path, text]) => [path, strToU8(text)])) },
      }),
    ),
  ).toEqual(small);
});

test('a zip with a name that may be Korean or Western is refused for that reason', () => {
  const zip = Buffer.from(packZip({ 'XXA.md': 'text' }))
    .toString('latin1')
    .replaceAll('XXA', '\xc6\xc0A');

  expect(() => unpackZip(Buffer.from(zip, 'latin1'))).toThrow(/may be Korean \(CP949\) or Western/);
});
