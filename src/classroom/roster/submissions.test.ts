import { readFileSync } from 'node:fs';
import { gunzipSync, strToU8, type Zippable, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { labelOf } from '../../engine/class/check-text';
import { piecesOf } from '../../engine/class/code-text';
import { submissionsInFile } from './submissions';

const CODE = `QR1.${Array.from({ length: 120 }, (_, at) => `a-${at}`).join('_')}.Q`;
const RESULT = JSON.stringify({ quorate: 'result', name: '학생 "}"', run: { log: ['a=b'] } });
const zip = (files: Record<string, string | Uint8Array>) =>
  zipSync(Object.fromEntries(Object.entries(files).map(([path, content]) => [path, Buffer.from(content)])) as Zippable);
const mail = (encoding: string, body: string) =>
  `Subject: Lab\r\nContent-Transfer-Encoding: ${encoding}\r\nContent-Type: text/plain\r\n\r\n${body}\r\n--edge--\r\n`;
const pieces = piecesOf(CODE).toReversed();

test.each([
  ['words around a result', `Here it is:\n${RESULT}\nThanks {you}`, RESULT],
  ['a zip in a zip', zip({ 'a/inner.zip': zip({ 'r.json': RESULT }) }), RESULT],
  ['a quoted-printable mail', mail('quoted-printable', `=EC=95=88 ${CODE.replace(/.{70}/g, '$&=\r\n')}`), CODE],
  [
    'a mail with an attachment',
    mail('7bit', 'Hello') + mail('base64', Buffer.from(RESULT).toString('base64').replace(/.{76}/g, '$&\r\n')),
    RESULT,
  ],
  [
    'a .docx',
    zip({ 'word/document.xml': `<w:p><w:t>${CODE.slice(0, 9)}</w:t><w:t>${CODE.slice(9)}</w:t></w:p>` }),
    CODE,
  ],
  [
    'an .xlsx with a code in pieces',
    zip({
      'xl/sharedStrings.xml': `<?xml version="1.0"?>\n<sst>${pieces.map((piece) => `<si><t>${piece}</t></si>`).join('')}</sst>`,
      'xl/worksheets/sheet1.xml': `<row>${pieces.map((_, at) => `<c r="A1"/><c r="B1" t="s"><v>${pieces.length - 1 - at}</v></c>`).join('')}</row>`,
    }),
    CODE,
  ],
])('%s gives what was handed in', async (_, content, text) => {
  expect(await submissionsInFile('file', new Blob([Buffer.from(content)]))).toMatchObject([{ text }]);
});

test('zips nested without end give one unreadable row', async () => {
  let nested: Uint8Array = strToU8(RESULT);
  for (let depth = 0; depth < 9; depth++) nested = zip({ z: nested });
  expect(await submissionsInFile('file', new Blob([Buffer.from(nested)]))).toMatchObject([{ text: '' }]);
});

test('a backup is refused as one, however it is packed', async () => {
  const backup = readFileSync('test/released/0.1.0/worlds/3-cluster.json.gz');
  for (const bytes of [backup, gunzipSync(backup), zip({ 'kim.json.gz': backup })]) {
    const rows = await submissionsInFile('file', new Blob([Buffer.from(bytes)]));
    expect(await Promise.all(rows.map(({ text }) => labelOf(text)))).toMatchObject([{ refused: { reason: 'backup' } }]);
  }
});
